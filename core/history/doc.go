// Package history keeps a run as a tree of events. Events are never removed:
// going back moves towards the root, and a new event in the past starts a new
// branch. Repeating an event that was already done there enters its existing
// branch.
//
// Most programs need only these:
//
//   - [New] returns a [History], and [History.Do] does an event and adds it.
//   - [History.Back] and [History.Seek] move to another [EventID].
//   - [History.Cluster] and [History.Story] return the cluster at the current position, and the story up to an event.
//
// For example:
//
//	h, err := history.New(core.Defaults(), nil)
//	fx, err := h.Do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}})
//	fx, err = h.Do(core.Campaign{Node: 1})
//	err = h.Seek(h.Parent(h.At())) // before the campaign
//
// A position in the tree is reached by replaying its events, which always produces the same
// state because the engine is deterministic. To keep replays short, the history caches
// copies of the cluster and its observer along the way. The cache never affects results.
//
// It also keeps the story up to each event (core/story).
//
// The package doesn't read or write files; core/script saves and loads
// histories.
//
// Read history.go (the tree and moving in it), replay.go, checkpoint.go, and
// mark.go (the summary of each event, from which the timeline is drawn).
package history
