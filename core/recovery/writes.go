package recovery

import (
	"math"
	"slices"
	"strings"

	"glassraft/core"
)

// openWrite is a write whose fate is not settled when a phase begins.
type openWrite struct {
	request string
	entry   core.LogID   // zero if no leader has appended it
	handle  *core.Handle // nil if nobody waits for the answer any more, as after a crash
}

// openWrites returns the writes that wait for an answer, or are in a log but not committed. It leaves out those of simulated clients.
func openWrites(c *core.Cluster) (open []openWrite) {
	var commit core.Index
	for _, n := range c.Nodes() {
		commit = max(commit, commitOf(n))
		for h := range n.Waiting() {
			if h.Kind() == core.KindPropose {
				entry, _ := h.Entry()
				open = append(open, openWrite{h.Request, entry, h})
			}
		}
	}
	for _, n := range c.Nodes() {
		for _, e := range entriesAfter(n, commitOf(n)) {
			isWrite := e.Kind == core.EntryNormal && len(e.Data) > 0
			isListed := slices.ContainsFunc(open, func(w openWrite) bool { return w.entry == e.ID })
			isOpen := e.ID.Index > commit || fateOfEntry(c, e.ID) == Lost
			if isWrite && isOpen && !isListed {
				open = append(open, openWrite{request: string(e.Data), entry: e.ID})
			}
		}
	}
	return slices.DeleteFunc(open, func(w openWrite) bool { return isFromClient(c, w.request) })
}

func commitOf(n *core.Node) core.Index { return max(n.State().Commit, n.Saved().Commit) }

// entriesAfter returns the entries on a node's disk that follow an index.
func entriesAfter(n *core.Node, index core.Index) (entries []core.LogEntry) {
	purged, last := n.Disk().LogState()
	index = max(index, purged.Index)
	if index >= last.Index {
		return nil
	}
	stored, _ := n.Disk().SharedEntries(uint64(index)+1, uint64(last.Index)+1, math.MaxUint64) // The disk has this range.
	for _, raw := range stored {
		if e, err := core.LogEntryOf(raw); err == nil {
			entries = append(entries, e)
		}
	}
	return entries
}

func isFromClient(c *core.Cluster, request string) bool {
	return slices.ContainsFunc(c.Clients(), func(client *core.Client) bool {
		return strings.HasPrefix(request, "@"+client.ID().String()+"/")
	})
}

func (p *phase) fatesOf(open []openWrite) (all []Write) {
	for _, w := range open {
		all = append(all, Write{Request: w.request, Fate: p.fateOf(w)})
	}
	return all
}

func (p *phase) fateOf(w openWrite) Fate {
	if w.handle != nil {
		switch w.handle.Result().Outcome {
		case core.Answered:
			return Committed
		case core.Refused:
			return Lost
		}
		w.entry, _ = w.handle.Entry()
	}
	return fateOfEntry(p.run.Cluster(), w.entry)
}

// fateOfEntry compares an entry with the one that is committed at its index.
func fateOfEntry(c *core.Cluster, id core.LogID) Fate {
	for _, n := range c.Nodes() {
		term, err := n.Disk().Term(uint64(id.Index))
		isSettled := id.Index != 0 && err == nil && n.Saved().Commit >= id.Index
		if isSettled && core.Term(term) == id.Term {
			return Committed
		}
		if isSettled {
			return Lost
		}
	}
	return Open
}
