// Package follow finds the way of a message through the library, the driver and the network, and the Ready that belongs to an event.
//
// The chain of calls ends where raft.send puts a message into a slice. To find the rest, a [Follower] replays the events around it on
// one cluster, where the message keeps its address until the network gives it an ID. It never matches messages by their contents, and
// says so if it can't tell. It draws nothing.
//
// Read messages.go (which messages an event offers), journey.go (the result) and follower.go. node.go and network.go find the stops,
// lines.go their lines. ready.go stands alone.
//
//	var f follow.Follower
//	f.Use(h, lastEvent)
//	journey := f.Journey(event, 0, follow.Near) // of follow.Messages(event)[0]
//
// # Limits and Readys
//
// If a message stays in its sender for more than 256 events, as when a disk hangs, "Look further" searches 4,096. Beyond that,
// its stop says "not found".
//
// For an event that takes a Ready, the tab shows that one, and for an event of the append or apply thread the Ready that asked for its work. Any
// other event shows the Ready that the node would hand out if its driver asked at once. The real one may hold more, because other
// events can come first.
package follow
