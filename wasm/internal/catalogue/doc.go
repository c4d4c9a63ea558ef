// Package catalogue unpacks the translations that web/src/translate.js passes to the web app's three WebAssembly
// programs.
//
// It neither chooses a language nor fetches anything: JavaScript has done that before a program starts.
//
//	say.Use(catalogue.Unpack("Play\x00运行"))
package catalogue
