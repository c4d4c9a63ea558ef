// Package history records a run of a simulated cluster, so that you can rewind it and try something else. The run is a
// tree of events: going back moves towards the root, and doing a new event in the past starts a new branch. Repeating
// an event that was already done there enters its existing branch. Going back never removes events.
//
// Most programs need only these:
//
//   - [New] returns a [History], and [History.Do] applies an event to its cluster and records the event.
//   - [History.Back] and [History.Seek] move to another [EventID].
//   - [History.Cluster] returns the cluster at the current position.
//   - [History.Story] summarises the notable events, such as elections and crashes.
//
// For example:
//
//	h, err := history.New(core.Defaults(), nil)
//	fx, err := h.Do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}})
//	fx, err = h.Do(core.Campaign{Node: 1})
//	err = h.Seek(h.Parent(h.At())) // before the campaign
//
// The history reaches a position by replaying events, which always produces the same state because the simulator is
// deterministic. It doesn't read or write files; core/script saves and loads histories.
//
// # Terms
//
//   - A position is the state after an event, and has that event's ID. [Start] is the root of the tree.
//   - The current event is the one that led to the current position.
//   - The line is the current branch, including the events ahead that [History.Forward] would redo.
//   - An observer is a core.Observer, such as a check.Checker. It sees every event, and is rewound with the cluster.
//   - An [Origin] says who caused an event, such as the user or the scheduler. [History.DoAs] records it.
//   - A [Mark] summarises one event for the web app's timeline, which has a lane for each node and an arrow for each
//     message. Its [Milestones] are the notable changes that the event caused.
package history

// Read history.go (the tree and moving in it), replay.go, checkpoint.go (the cache that keeps replays short), and
// mark.go.
