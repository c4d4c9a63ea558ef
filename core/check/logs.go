package check

import (
	"bytes"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// diskModel is the checker's model of a node's log on disk, built from effects. The terms are
// run-length encoded, so long logs cost no more than short ones.
type diskModel struct {
	snapshotIndex core.Index // the last index that an installed snapshot covers
	last          core.Index
	runs          []termRun // the terms of the entries, in index order
	gap           logGap
}

// termRun is a range of consecutive entries from one term. It ends before the next run, or at
// the end of the log.
type termRun struct {
	first core.Index
	term  core.Term
}

// term returns the term of the entry at index. It returns false if the index is beyond the end of the log, or before
// snapshotIndex.
func (d *diskModel) term(index core.Index) (core.Term, bool) {
	if index > d.last {
		return 0, false
	}
	for i := len(d.runs) - 1; i >= 0; i-- {
		if d.runs[i].first <= index {
			return d.runs[i].term, true
		}
	}
	return 0, false
}

// hasEntry reports whether an entry survives a crash of the node, either itself or
// covered by a snapshot.
func (d *diskModel) hasEntry(id core.LogID) bool {
	term, found := d.term(id.Index)
	return found && term == id.Term || id.Index < d.snapshotIndex
}

// truncate drops all entries after last.
func (d *diskModel) truncate(last core.Index) {
	d.last = min(d.last, last)
	for len(d.runs) > 0 && d.runs[len(d.runs)-1].first > d.last {
		d.runs = d.runs[:len(d.runs)-1]
	}
}

func (d *diskModel) appendEntry(index core.Index, term core.Term) {
	d.last = index
	if len(d.runs) == 0 || d.runs[len(d.runs)-1].term != term {
		d.runs = append(d.runs, termRun{first: index, term: term})
	}
}

// installSnapshot replaces the log by a snapshot (memstore.Store.ApplySnapshot).
func (d *diskModel) installSnapshot(id core.LogID) {
	d.snapshotIndex, d.last, d.gap = id.Index, id.Index, logGap{}
	d.runs = append(d.runs[:0], termRun{first: id.Index, term: id.Term})
}

// writtenEntry describes a log entry that was written to a disk.
type writtenEntry struct {
	node         core.NodeID // the first node that wrote the entry; 0 if there is no entry
	term         core.Term
	previousTerm core.Term // term of the previous entry
	kind         raftpb.EntryType
	data         []byte        // the entry's payload; shared with the log, so it must not be modified
	next         *writtenEntry // another entry at the same index; clones of the Checker share all but the head
}

// onEntriesAppended records entries that reached a disk, and checks Log Matching and Leader
// Append-Only.
func (c *Checker) onEntriesAppended(fx core.EntriesAppended) {
	n := c.node(fx.Node)
	if n.leadership.term != 0 {
		c.checkLeaderWrite(n, fx.Entries)
	}
	if first := core.Index(fx.Entries[0].GetIndex()); first <= min(n.disk.last, c.highestCommit()) {
		c.checkOverwrite(n, func() { c.writeEntries(n, fx.Entries) })
	} else {
		c.writeEntries(n, fx.Entries)
	}
	if n.leadership.term != 0 {
		c.checkLeaderLogLength(n)
	}
}

// writeEntries appends entries to a node's disk, replacing everything from the index of the first
// one on.
func (c *Checker) writeEntries(n *nodeModel, entries []*raftpb.Entry) {
	d := &n.disk
	first := core.Index(entries[0].GetIndex())
	d.truncate(first - 1)
	before, _ := d.term(first - 1)
	for _, e := range entries {
		entry := &writtenEntry{
			node: n.id, term: core.Term(e.GetTerm()), previousTerm: before, kind: e.GetType(), data: e.GetData(),
		}
		c.checkLogMatching(core.Index(e.GetIndex()), entry)
		d.appendEntry(core.Index(e.GetIndex()), entry.term)
		before = entry.term
	}
}

// checkLogMatching compares an entry with the first one that any node wrote with the same index and term. It also
// compares the terms of the entries just before them. If those terms always agree, then by induction two logs that
// share an entry also share everything before it.
func (c *Checker) checkLogMatching(index core.Index, entry *writtenEntry) {
	p := c.slots.At(uint64(index))
	first := p.findTerm(entry.term)
	if first == nil {
		p.add(entry)
		return
	}
	id := core.LogID{Term: entry.term, Index: index}
	switch {
	case first.kind != entry.kind || !bytes.Equal(first.data, entry.data):
		c.reportViolation(LogMatching, distinctNodes(first.node, entry.node),
			"{node} writes entry {entry}, but {peer} wrote a different entry with that index and term.", entry.node, id, first.node)
	case first.previousTerm != entry.previousTerm:
		c.reportViolation(LogMatching, distinctNodes(first.node, entry.node),
			"{node} writes entry {entry} after an entry of term {term}; on {peer} it follows one of term {other}.", entry.node, id, entry.previousTerm, first.node, first.previousTerm)
	}
}

// findTerm returns the first entry of a term that was written at this index; nil if there is
// none.
func (p *logSlot) findTerm(term core.Term) *writtenEntry {
	for w := &p.written; w != nil && w.node != 0; w = w.next {
		if w.term == term {
			return w
		}
	}
	return nil
}

func (p *logSlot) add(w *writtenEntry) {
	if p.written.node == 0 {
		p.written = *w
		return
	}
	added := *w
	added.next = p.written.next
	p.written.next = &added
}
