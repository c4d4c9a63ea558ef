// Command translations brings the PO files in web/translations up to date with the English sources, and lists what is missing.
// It never translates, and the build doesn't need it.
//
// Read main.go, then code.go (the texts in Go), files.go (all other texts) and update.go. core/say says how to write a text.
//
//	go run ./tools/translations            # make translations
//	go run ./tools/translations -start de  # make translations LANG=de
package main
