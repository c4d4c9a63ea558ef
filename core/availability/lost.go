package availability

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// write is an element of an immutable list of answered writes.
type write struct {
	// entries holds the entry that was answered, and then any copies from retries and duplicated messages.
	entries []ledger.Entry
	text    string
	rest    *write
}

// survivors holds the answered writes that every later leader has had.
type survivors struct {
	last     *write
	highest  *write // the one whose answered entry has the highest index
	machines machines

	lost []*write // the writes that some later leader has lacked; shared by copies, so never changed in place
	loss Loss

	counted core.NodeID // the leader for which loss.Missing was counted
}

// Loss describes the latest time that a leader was found to lack answered writes. The zero value means that none was.
type Loss struct {
	Leader core.NodeID // that leader
	Lacked int         // how many answered writes it lacked
	// Missing is how many of all the lost writes are absent from the leader with the highest term. It can be less than
	// Lacked, because a leader may crash or be replaced before it has overwritten the other logs.
	Missing int
}

// observe returns the number of writes that an event shows to be lost.
func (s *survivors) observe(c *core.Cluster, effects core.Effects, l *ledger.Ledger) (lost int) {
	if !c.IsSound() {
		s.machines.observe(effects)
	}
	checksAll := false
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.RequestDone:
			if fx.Result.Outcome == core.Answered {
				lost += s.add(c, l, l.Attempt(fx.Handle))
			}
		case core.StateChanged:
			checksAll = checksAll || fx.After.Role == core.Leader && fx.Before.Role != core.Leader
		case core.DiskWiped, core.DiskRestored: // A lower term on a disk can revive a leader that was superseded.
			checksAll = true
		}
	}
	for _, n := range c.Nodes() {
		if checksAll && n.IsLeader() && !isSuperseded(c, n) {
			lost += s.check(c, n)
		}
	}
	if s.lost != nil {
		s.countMissing(c, checksAll || lost > 0)
	}
	return lost
}

// countMissing updates loss.Missing if the logs may have changed, or if only an earlier leader is left and can still commit.
func (s *survivors) countMissing(c *core.Cluster, hasChanged bool) {
	newest := c.Leader(nil)
	if newest != nil && (hasChanged || newest.ID() != s.counted && !isSuperseded(c, newest)) {
		s.counted, s.loss.Missing = newest.ID(), s.countLacking(newest)
	}
}

// lose takes note of writes that a leader is the first to lack.
func (s *survivors) lose(leader *core.Node, writes ...*write) {
	s.lost = slices.Concat(s.lost, writes)
	s.loss.Leader, s.loss.Lacked = leader.ID(), s.countLacking(leader)
}

// countLacking returns how many of the lost writes a leader lacks.
func (s *survivors) countLacking(leader *core.Node) (count int) {
	holdings := s.holdingsOf(leader)
	for _, w := range s.lost {
		if !holdings.has(w) {
			count++
		}
	}
	return count
}

// add takes note of an answered request. It returns 1 for a write that is lost already, and otherwise 0.
func (s *survivors) add(c *core.Cluster, l *ledger.Ledger, a ledger.Attempt) (lost int) {
	if a.Kind != core.KindPropose {
		return 0
	}
	w := write{text: a.Text}
	for _, sibling := range l.Siblings(a) {
		w.entries = append(w.entries, sibling.Entries...)
	}
	for _, n := range c.Nodes() {
		if n.IsLeader() && !s.holdingsOf(n).has(&w) && !isSuperseded(c, n) {
			s.lose(n, new(w))
			return 1
		}
	}
	s.keep(w)
	return 0
}

func (s *survivors) keep(w write) {
	w.rest = s.last
	s.last = &w
	if s.highest == nil || w.entries[0].Index > s.highest.entries[0].Index {
		s.highest = &w
	}
}

// check removes the writes that a leader lacks, and returns their number. In a sound run, it takes constant time, because a
// log with the highest entry has all the others (Log Matching).
func (s *survivors) check(c *core.Cluster, leader *core.Node) (lost int) {
	holdings := s.holdingsOf(leader)
	if s.last == nil || c.IsSound() && holdings.hasEntry(s.highest.entries[0], s.highest.text) {
		return 0
	}
	var kept, lacked []*write
	for w := s.last; w != nil; w = w.rest {
		if holdings.has(w) {
			kept = append(kept, w)
		} else {
			lacked = append(lacked, w)
		}
	}
	if lacked != nil {
		s.lose(leader, lacked...)
		s.last, s.highest = nil, nil
		for _, w := range slices.Backward(kept) {
			s.keep(*w)
		}
	}
	return len(lacked)
}

// holdings is a leader's log and snapshot.
type holdings struct {
	leader  *core.Node
	applied appliedIndex
}

func (s *survivors) holdingsOf(leader *core.Node) *holdings {
	return &holdings{leader, appliedIndex{unread: s.machines.current[leader.ID()]}}
}

// has reports whether the leader has an entry of the write, or a snapshot that includes one.
func (h *holdings) has(w *write) bool {
	return slices.ContainsFunc(w.entries, func(e ledger.Entry) bool { return h.hasEntry(e, w.text) })
}

func (h *holdings) hasEntry(e ledger.Entry, text string) bool {
	purged, _ := h.leader.Disk().LogState()
	if e.Index > purged.Index {
		return e.IsInLog(h.leader)
	}
	if own := h.applied.at(e.Index); own != nil {
		return core.Term(own.GetTerm()) == e.Term && string(own.GetData()) == text
	}
	// The snapshot's entries are unknown, so go by the term of its last entry. By Log Matching, the snapshot is a prefix of
	// the log of that term's leader. That leader either created e, or was elected later and was checked for e then.
	return e.Applied && e.Term <= purged.Term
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
