// Package filekind decides what a dropped, pasted or picked file is, and what the page does with it.
//
// It goes by the file's name and first bytes, and leaves validation to the package that parses the file: core/script,
// core/logs or wasm/grade. It doesn't unpack archives either. wasm/worker does that, and calls this package for each
// file in the archive.
//
// A result is a student's submission for a challenge, either as a script or as a link.
//
// Read kind.go (one file), then use.go (files that arrive together).
//
//	files := []filekind.File{{Name: name, Kind: filekind.Of(name, head)}}
//	use := filekind.UseOf(files, filekind.Dropped, false)
package filekind
