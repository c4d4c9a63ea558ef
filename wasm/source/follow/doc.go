// Package follow traces a message through etcd/raft (the library), the driver and the network. It also finds the Ready
// that belongs to an event. It draws nothing.
//
// An event's call tree shows a message only until raft.send appends it to a slice. To find out what happens next, a
// [Follower] replays the surrounding events on a single cluster. There it recognizes the message by its pointer, until
// the network assigns an ID. It never matches messages by their contents, and reports any stops that it can't find.
//
// Read messages.go (the messages of an event), journey.go (the result) and follower.go. node.go and network.go find the
// stops, and lines.go finds their source lines. ready.go can be read on its own.
//
//	var f follow.Follower
//	f.Use(h, lastEvent)
//	journey := f.Journey(event, 0, follow.Near) // of follow.Messages(event)[0]
//
// # Terms
//
//	journey  everything that happens to one message, as a list of stops
//	stop     one stage of a journey, such as queued, sent or handled; unrelated to the stops of wasm/narration
//	line     one execution of a statement or a case clause in the library (see calls.Line)
//	depth    an event's position on its branch, counted from 1
//	thread   a node's simulated append or apply thread, with AsyncStorageWrites; each of its jobs is an operation
//
// # Limits
//
// A message can stay in its sender for a long time, as when a disk hangs. The search covers 256 events, or 4,096 after
// the user clicks "Look further". Stops beyond that are shown as "not found".
package follow
