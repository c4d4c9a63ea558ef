// Package mirror keeps a copy of the page's run in wasm/source, the separate program that draws the Source tab.
//
// On the page, a [Sender] produces updates with the events that the copy lacks, in batches. In the other program, a
// [Copy] replays them. Events get their IDs in the order in which they first happen, so both histories use the same
// IDs. Transporting an [Update] is up to the caller.
//
//	for update, ok := sender.Next(h, view); ok; update, ok = sender.Next(h, view) {
//		err = mirrored.Apply(update)
//	}
package mirror
