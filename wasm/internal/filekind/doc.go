// Package filekind decides what a dropped, pasted or picked file is, and what the page does with it.
//
// It only tells the kinds apart, from a file's name and first bytes. Whether a file is valid is for its reader to say: core/script,
// core/logs or wasm/grade. It doesn't unpack archives either. The worker does that, and asks this package about each member.
//
// Read kind.go (one file), then use.go (files that arrive together).
//
//	files := []filekind.File{{Name: name, Kind: filekind.Of(name, head)}}
//	use := filekind.UseOf(files, filekind.Dropped, false)
package filekind
