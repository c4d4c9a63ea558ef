package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// election is what is known of the votes in one term.
type election struct {
	term  uint64
	tries []*try // by time
}

// try is one member's attempt to be elected.
type try struct {
	by      *member
	term    uint64
	at      record.Time
	began   *fact.Fact // of the candidate, or of the first member that heard of it
	sure    bool       // the candidate's own log says so
	handed  *fact.Fact // the old leader told it to stand, which is no failure
	votes   []vote     // including its own
	refusal []vote
	won     bool
}

// vote is an answer to a candidate.
type vote struct {
	by    *member
	proof *fact.Fact
}

// findElections collects the candidates of each term and the answers that they got.
func (s *story) findElections() {
	byTerm := map[uint64]*election{}
	handed := map[*member]*fact.Fact{}
	tryOf := func(id fact.ID, f *fact.Fact) *try {
		e := byTerm[f.Term]
		if e == nil {
			e = &election{term: f.Term}
			byTerm[f.Term] = e
			s.elections = append(s.elections, e)
		}
		m := s.byID[id]
		for _, t := range e.tries {
			if t.by == m {
				return t
			}
		}
		t := &try{by: m, term: f.Term, at: f.At, began: f}
		e.tries = append(e.tries, t)
		return t
	}
	for _, f := range s.facts {
		if f.Pre || f.Member == 0 {
			continue
		}
		switch f.Kind {
		case fact.ToldToLead:
			handed[s.byID[f.Member]] = f
		case fact.BecameCandidate:
			t := tryOf(f.Member, f)
			t.at, t.began, t.sure = f.At, f, true
			t.handed = handed[t.by]
			delete(handed, t.by)
		case fact.AskedForVote:
			tryOf(f.Member, f)
		case fact.BecameLeader:
			tryOf(f.Member, f).won = true
		case fact.GotVote:
			tryOf(f.Member, f).vote(s.byID[f.Peer], f)
		case fact.GotRefusal:
			tryOf(f.Member, f).refuse(s.byID[f.Peer], f)
		case fact.Voted:
			tryOf(f.Peer, f).vote(s.byID[f.Member], f)
		case fact.Refused:
			tryOf(f.Peer, f).refuse(s.byID[f.Member], f)
		}
	}
	slices.SortStableFunc(s.elections, func(a, b *election) int { return cmp.Compare(a.term, b.term) })
}

func (t *try) vote(by *member, proof *fact.Fact) {
	if !slices.ContainsFunc(t.votes, func(v vote) bool { return v.by == by }) {
		t.votes = append(t.votes, vote{by, proof})
	}
}

// refuse adds a refusal. The refusing member's own line is the better proof, because it has
// the reason.
func (t *try) refuse(by *member, proof *fact.Fact) {
	i := slices.IndexFunc(t.refusal, func(v vote) bool { return v.by == by })
	switch {
	case i < 0:
		t.refusal = append(t.refusal, vote{by, proof})
	case proof.Kind == fact.Refused:
		t.refusal[i].proof = proof
	}
}

// supporters returns who voted for the candidate besides itself.
func (t *try) supporters() (others []vote) {
	for _, v := range t.votes {
		if v.by != t.by {
			others = append(others, v)
		}
	}
	return others
}

// reign is the time in which a member led a term.
type reign struct {
	term   uint64 // 0: unknown, an earlier term than the next
	leader *member
	from   record.Time
	sure   bool // the leader's own log says when it began
	began  *fact.Fact
	ended  *fact.Fact // the leader's own line; nil: its log does not show the end
	before bool       // it began before the logs
}

// findReigns finds who led which term, and when the leaders themselves saw the end.
func (s *story) findReigns() {
	type key struct {
		term uint64
		id   fact.ID
	}
	known := map[key]*reign{} // with term 0: the first of a leader
	add := func(r *reign) *reign {
		s.reigns = append(s.reigns, r)
		known[key{r.term, r.leader.id}] = r
		if first := (key{0, r.leader.id}); known[first] == nil {
			known[first] = r
		}
		return r
	}
	old := map[fact.ID]uint64{} // the term of each member before its current one
	for _, f := range s.facts {
		switch f.Kind {
		case fact.HeardNobody, fact.HeardHigherTerm:
			old[f.Member] = f.Term
		case fact.BecameLeader, fact.Follows, fact.ChangedLeader:
			id := f.Peer
			if f.Kind == fact.BecameLeader {
				id = f.Member
			}
			r := known[key{f.Term, id}]
			if r == nil {
				r = add(&reign{term: f.Term, leader: s.member(id), from: f.At, began: f})
			}
			if f.Kind == fact.BecameLeader && !r.sure {
				r.from, r.began, r.sure = f.At, f, true
			}
		}
		lost := f.Peer
		if f.Kind == fact.ChangedLeader {
			lost = f.Other
		}
		if (f.Kind == fact.LostLeader || f.Kind == fact.ChangedLeader) && lost != 0 && known[key{0, lost}] == nil {
			add(&reign{term: old[f.Member], leader: s.member(lost), from: s.start, began: f, before: true})
		}
	}
	slices.SortStableFunc(s.reigns, func(a, b *reign) int { return cmp.Compare(a.term, b.term) })
	s.findEnds()
}

// findEnds finds the lines in which leaders saw the end of their reigns. It reads each member's facts once and keeps a list of
// its open reigns, because a search for each reign would take quadratic time in logs with thousands of terms.
func (s *story) findEnds() {
	began := map[*fact.Fact]*reign{} // by the leader's own line
	others := map[*member][]*reign{}
	for _, r := range s.reigns {
		if r.began.Member == r.leader.id && began[r.began] == nil && r.began.At == r.from {
			began[r.began] = r // times can be equal, so the place in the log counts
		} else {
			others[r.leader] = append(others[r.leader], r)
		}
	}
	for _, m := range s.members {
		coming := others[m]
		slices.SortStableFunc(coming, func(a, b *reign) int { return cmp.Compare(a.from, b.from) })
		var open []*reign // by term
		begin := func(r *reign) {
			i, _ := slices.BinarySearchFunc(open, r, func(a, b *reign) int { return cmp.Compare(a.term, b.term) })
			open = slices.Insert(open, i, r)
		}
		for _, f := range m.own {
			for ; len(coming) > 0 && coming[0].from <= f.At; coming = coming[1:] {
				begin(coming[0])
			}
			for ; len(open) > 0 && open[0].term <= f.Term && (f.Kind == fact.BecameFollower || f.Kind == fact.BecameCandidate); open = open[1:] {
				open[0].ended = f
			}
			if r := began[f]; r != nil {
				begin(r)
			}
		}
	}
}

// leaderAt returns the reign at a moment by the members' own logs, the latest term if there
// are several.
func (s *story) leaderAt(at record.Time) *reign {
	next, _ := slices.BinarySearchFunc(s.reigns, at+1, func(r *reign, at record.Time) int { return cmp.Compare(r.from, at) })
	if next == 0 {
		return nil
	}
	return s.reigns[next-1]
}
