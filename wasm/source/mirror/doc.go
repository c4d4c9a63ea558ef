// Package mirror keeps a copy of the page's run in another program, wasm/source.
//
// The page's [Sender] says what the copy lacks, a part at a time, and that program's [Copy] does the same events. Events get their IDs
// in the order in which they are first done, so both trees have the same IDs. The package doesn't know how an [Update] travels.
//
// Read mirror.go.
//
//	for update, ok := sender.Next(h, view); ok; update, ok = sender.Next(h, view) {
//		err = mirrored.Apply(update)
//	}
package mirror
