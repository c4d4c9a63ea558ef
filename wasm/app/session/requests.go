package session

import (
	"iter"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/view"
)

// Requests returns the latest requests of all clients and of the user, newest first.
func (c Checks) Requests() iter.Seq[check.Status] {
	limit := operationsMax
	if c.session.mode.Recording() != nil {
		limit = 0 // The requests belong to the run behind the recording.
	}
	return c.checker.Statuses(c.session.history.Cluster(), limit)
}

// WriteAt returns the status of the write at an index, or false if there never was one.
func (c Checks) WriteAt(index core.Index) (check.Status, bool) {
	return c.checker.StatusAt(c.session.history.Cluster(), index)
}

// Skipped reports whether a node has applied the entry at an index without effect, because of its session.
func (c Checks) Skipped(n *view.Node, index core.Index) bool {
	return len(n.Sessions) > 0 && index <= n.Applied && c.checker.Skipped(n.ID, index)
}

// Replaced reports whether another entry was applied in the place of an entry.
func (c Checks) Replaced(entry core.LogID) bool { return c.checker.Replaced(entry) }
