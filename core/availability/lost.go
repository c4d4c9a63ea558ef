package availability

import (
	"math"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// write is an element of an immutable list of answered writes.
type write struct {
	id   core.LogID
	text string
	rest *write
}

// survivors holds the answered writes that every later leader has had.
type survivors struct {
	last    *write
	highest *write // the one with the highest index
}

// add takes note of an answered write, and reports whether it is lost already.
func (s *survivors) add(c *core.Cluster, w write) (isLost bool) {
	for _, n := range c.Nodes() {
		if n.IsLeader() && !w.isAt(n) && !isSuperseded(c, n) {
			return true
		}
	}
	s.keep(w)
	return false
}

func (s *survivors) keep(w write) {
	w.rest = s.last
	s.last = &w
	if s.highest == nil || w.id.Index > s.highest.id.Index {
		s.highest = &w
	}
}

// check removes the writes that a leader lacks, and returns their number. In a sound run, it takes constant time, because a
// log with the highest entry has all the others (Log Matching).
func (s *survivors) check(c *core.Cluster, leader *core.Node) (lost int) {
	if s.last == nil || isSuperseded(c, leader) || c.IsSound() && s.highest.isAt(leader) {
		return 0
	}
	var kept survivors
	for w := s.last; w != nil; w = w.rest {
		if !w.isAt(leader) {
			lost++
		}
	}
	if lost == 0 { // Sharing the list saves memory.
		return 0
	}
	for w := s.last; w != nil; w = w.rest {
		if w.isAt(leader) {
			kept.keep(*w)
		}
	}
	*s = kept
	return lost
}

// isAt reports whether a node has the write's entry, or a snapshot that includes it.
func (w *write) isAt(n *core.Node) bool {
	if purged, _ := n.Disk().LogState(); w.id.Index <= purged.Index {
		return w.id.Term <= purged.Term
	}
	e := entryAt(n, uint64(w.id.Index))
	return core.Term(e.GetTerm()) == w.id.Term && string(e.GetData()) == w.text
}

// entryAt returns an entry of raft's own log, or nil.
func entryAt(n *core.Node, index uint64) *raftpb.Entry {
	if unsaved := n.Unsaved(); len(unsaved) > 0 && index >= unsaved[0].GetIndex() {
		if at := index - unsaved[0].GetIndex(); at < uint64(len(unsaved)) {
			return unsaved[at]
		}
		return nil
	}
	entries, err := n.Disk().SharedEntries(index, index+1, math.MaxUint64)
	if err != nil || len(entries) == 0 {
		return nil
	}
	return entries[0]
}

// isSuperseded reports whether so many of a leader's voters are in a later term that it can never commit. Votes can arrive
// late, so even a leader that has just been elected may be superseded.
func isSuperseded(c *core.Cluster, leader *core.Node) bool {
	var followers nodeset.Set
	for _, n := range c.Nodes() {
		if max(n.State().Term, n.Disk().Vote().Term) <= leader.State().Term {
			followers = followers.With(n.ID())
		}
	}
	return membership.VotersOf(leader.Membership()).WithoutMajority(followers) != 0
}
