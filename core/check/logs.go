package check

import (
	"bytes"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// disk says which entries a node has on disk, as far as effects show. It stores a
// run for each term instead of each entry, so long logs cost no more than short
// ones.
type disk struct {
	covered core.Index // the last index that an installed snapshot covers
	last    core.Index
	runs    []run // by index
	gap     gap
}

// run is a run of consecutive entries from one term. It ends before the next run,
// or with the log.
type run struct {
	first core.Index
	term  core.Term
}

// term returns the term of the entry at index; false if it is not on disk, or
// only a later snapshot covers it.
func (d *disk) term(index core.Index) (core.Term, bool) {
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

// holds reports whether an entry survives a crash of the node, either itself or
// covered by a snapshot.
func (d *disk) holds(id core.LogID) bool {
	term, found := d.term(id.Index)
	return found && term == id.Term || id.Index < d.covered
}

// truncate drops all entries after last.
func (d *disk) truncate(last core.Index) {
	d.last = min(d.last, last)
	for len(d.runs) > 0 && d.runs[len(d.runs)-1].first > d.last {
		d.runs = d.runs[:len(d.runs)-1]
	}
}

// push appends the entry at index.
func (d *disk) push(index core.Index, term core.Term) {
	d.last = index
	if len(d.runs) == 0 || d.runs[len(d.runs)-1].term != term {
		d.runs = append(d.runs, run{first: index, term: term})
	}
}

// install replaces the log by a snapshot (memstore.Store.ApplySnapshot).
func (d *disk) install(id core.LogID) {
	d.covered, d.last, d.gap = id.Index, id.Index, gap{}
	d.runs = append(d.runs[:0], run{first: id.Index, term: id.Term})
}

// written is an entry that reached a disk.
type written struct {
	node   core.NodeID // the first node that wrote it; 0: no entry
	term   core.Term
	before core.Term // term of the previous entry
	kind   raftpb.EntryType
	data   []byte   // immutable, and shared with the log
	next   *written // in the list of a place. Clones share all of it but its head.
}

// written records entries that reached a disk, and checks Log Matching and Leader
// Append-Only.
func (c *Checker) written(fx core.EntriesAppended) {
	n := c.node(fx.Node)
	if n.leads.term != 0 {
		c.replaced(n, fx.Entries)
	}
	// If a leader without committed entries was reported at its election, don't
	// report again that it overwrites them.
	if first := core.Index(fx.Entries[0].GetIndex()); first <= min(n.disk.last, c.highestCommit()) && !c.found(LeaderCompleteness) {
		c.losing(n, func() { c.write(n, fx.Entries) })
	} else {
		c.write(n, fx.Entries)
	}
	if n.leads.term != 0 {
		c.keepsLength(n)
	}
}

// write appends entries to a disk. They replace all that it has from the first
// index on.
func (c *Checker) write(n *node, entries []*raftpb.Entry) {
	d := &n.disk
	first := core.Index(entries[0].GetIndex())
	d.truncate(first - 1)
	before, _ := d.term(first - 1)
	for _, e := range entries {
		now := &written{
			node: n.id, term: core.Term(e.GetTerm()), before: before, kind: e.GetType(), data: e.GetData(),
		}
		c.matches(core.Index(e.GetIndex()), now)
		d.push(core.Index(e.GetIndex()), now.term)
		before = now.term
	}
}

// matches compares an entry with the first one that was written with the same
// index and term, its twin. It also compares the terms of their previous entries.
// If those agree for every entry, all logs with an entry also agree on everything
// before it.
func (c *Checker) matches(index core.Index, now *written) {
	p := c.places.at(uint64(index))
	first := p.twin(now.term)
	if first == nil {
		p.add(now)
		return
	}
	id := core.LogID{Term: now.term, Index: index}
	switch {
	case first.kind != now.kind || !bytes.Equal(first.data, now.data):
		c.broken(LogMatching, distinct(first.node, now.node),
			"%v writes entry %v, which differs from the entry %v that %v wrote.", now.node, id, id, first.node)
	case first.before != now.before:
		c.broken(LogMatching, distinct(first.node, now.node),
			"%v writes entry %v after an entry of term %d; on %v it follows one of term %d.", now.node, id, now.before, first.node, first.before)
	}
}

// twin returns the first entry from a term that was written here; nil if there is
// none.
func (p *place) twin(term core.Term) *written {
	for w := &p.written; w != nil && w.node != 0; w = w.next {
		if w.term == term {
			return w
		}
	}
	return nil
}

func (p *place) add(w *written) {
	if p.written.node == 0 {
		p.written = *w
		return
	}
	added := *w
	added.next = p.written.next
	p.written.next = &added
}
