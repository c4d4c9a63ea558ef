package inspect

import (
	"math"

	"glassraft/core"
	"glassraft/core/internal/past"
)

// LastID returns the id of the last entry in a node's log, including entries that are not on disk yet.
func LastID(n *core.Node) core.LogID { return past.LastID(n) }

// LastIndex returns the index of LastID.
func LastIndex(n *core.Node) core.Index { return LastID(n).Index }

// TermAt returns the term of an entry in a node's log, which need not be on disk; 0 if there is no such entry.
func TermAt(n *core.Node, index core.Index) core.Term {
	if unsaved := n.Unsaved(); len(unsaved) > 0 && uint64(index) >= unsaved[0].GetIndex() {
		if at := uint64(index) - unsaved[0].GetIndex(); at < uint64(len(unsaved)) {
			return core.Term(unsaved[at].GetTerm())
		}
		return 0
	}
	term, _ := n.Disk().Term(uint64(index))
	return core.Term(term)
}

// ChangesOnDisk returns the membership changes after an index in the log on a node's disk.
func ChangesOnDisk(n *core.Node, after core.Index) []core.LogEntry {
	purged, last := n.Disk().LogState()
	after = max(after, purged.Index)
	if after >= last.Index {
		return nil
	}
	entries, err := n.Disk().Entries(uint64(after+1), uint64(last.Index+1), math.MaxUint64)
	if err != nil {
		panic("invariant: a disk holds what it says it holds: " + err.Error())
	}
	var changes []core.LogEntry
	for _, raw := range entries {
		if e, err := core.LogEntryOf(raw); err == nil && e.Kind != core.EntryNormal {
			changes = append(changes, e)
		}
	}
	return changes
}
