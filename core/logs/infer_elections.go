package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// election holds the known candidacies of one term.
type election struct {
	term        uint64
	candidacies []*candidacy // sorted by time
}

// candidacy is one member's attempt to be elected.
type candidacy struct {
	candidate *member
	term      uint64
	at        record.Time
	began     *fact.Fact // the candidate's own line or, without it, the first line of a peer about the candidacy
	votes     []vote     // the votes that the candidate received, including its own
	refusals  []vote
	won       bool
}

// vote records a member's response to a vote request, whether granted or refused.
type vote struct {
	voter *member
	proof *fact.Fact
}

// leaderFinder finds the elections and their winners.
type leaderFinder struct{ *analysis }

// findElections collects the candidates of each term and the answers that they got.
func (an leaderFinder) findElections() {
	byTerm := map[uint64]*election{}
	candidacyOf := func(id fact.ID, f *fact.Fact) *candidacy {
		e := byTerm[f.Term]
		if e == nil {
			e = &election{term: f.Term}
			byTerm[f.Term] = e
			an.elections = append(an.elections, e)
		}
		m := an.byID[id]
		for _, t := range e.candidacies {
			if t.candidate == m {
				return t
			}
		}
		t := &candidacy{candidate: m, term: f.Term, at: f.At, began: f}
		e.candidacies = append(e.candidacies, t)
		return t
	}
	for _, f := range an.facts {
		if f.PreVote || f.Member == 0 {
			continue
		}
		switch f.Kind {
		case fact.BecameCandidate:
			t := candidacyOf(f.Member, f)
			t.at, t.began = f.At, f
		case fact.AskedForVote:
			candidacyOf(f.Member, f)
		case fact.BecameLeader:
			candidacyOf(f.Member, f).won = true
		case fact.GotVote:
			candidacyOf(f.Member, f).addVote(an.byID[f.Peer], f)
		case fact.GotRefusal:
			candidacyOf(f.Member, f).addRefusal(an.byID[f.Peer], f)
		case fact.Voted:
			candidacyOf(f.Peer, f).addVote(an.byID[f.Member], f)
		case fact.RefusedVote:
			candidacyOf(f.Peer, f).addRefusal(an.byID[f.Member], f)
		}
	}
	slices.SortStableFunc(an.elections, func(a, b *election) int { return cmp.Compare(a.term, b.term) })
}

func (c *candidacy) addVote(by *member, proof *fact.Fact) {
	if !slices.ContainsFunc(c.votes, func(v vote) bool { return v.voter == by }) {
		c.votes = append(c.votes, vote{by, proof})
	}
}

// addRefusal records that a member refused its vote. It prefers that member's own line as proof, because
// the line gives the reason.
func (c *candidacy) addRefusal(by *member, proof *fact.Fact) {
	i := slices.IndexFunc(c.refusals, func(v vote) bool { return v.voter == by })
	switch {
	case i < 0:
		c.refusals = append(c.refusals, vote{by, proof})
	case proof.Kind == fact.RefusedVote:
		c.refusals[i].proof = proof
	}
}

// supporters returns the votes for the candidate besides its own.
func (c *candidacy) supporters() (others []vote) {
	for _, v := range c.votes {
		if v.voter != c.candidate {
			others = append(others, v)
		}
	}
	return others
}

// leadership is the period in which a member led a term.
type leadership struct {
	term         uint64 // 0 if the term is unknown, which can happen with predatesLogs
	leader       *member
	from         record.Time
	confirmed    bool // the start time comes from the leader's own log
	began        *fact.Fact
	ended        *fact.Fact // the line in which the leader stepped down; nil if its log has none
	beganEarlier bool       // from is only when a member learned of the leader, which may have been long after the election
	predatesLogs bool       // the leadership began before the start of the logs
}

// findLeaderships finds the leader of each term, and when each leader stepped down.
func (an leaderFinder) findLeaderships() {
	type key struct {
		term uint64
		id   fact.ID
	}
	known := map[key]*leadership{} // a member's first leadership is also stored under term 0
	add := func(r *leadership) *leadership {
		an.leaderships = append(an.leaderships, r)
		known[key{r.term, r.leader.id}] = r
		if first := (key{0, r.leader.id}); known[first] == nil {
			known[first] = r
		}
		return r
	}
	old := map[fact.ID]uint64{} // each member's term before its latest term change
	for _, f := range an.facts {
		switch f.Kind {
		case fact.StartedElection, fact.HeardHigherTerm:
			old[f.Member] = f.Term
		case fact.BecameLeader, fact.LearnedLeader, fact.ChangedLeader:
			id := f.Peer
			if f.Kind == fact.BecameLeader {
				id = f.Member
			}
			r := known[key{f.Term, id}]
			if r == nil {
				r = add(&leadership{term: f.Term, leader: an.member(id), from: f.At, began: f})
			}
			if f.Kind == fact.BecameLeader && !r.confirmed {
				r.from, r.began, r.confirmed = f.At, f, true
			}
		}
		lost := f.Peer
		if f.Kind == fact.ChangedLeader {
			lost = f.Other
		}
		if (f.Kind == fact.LostLeader || f.Kind == fact.ChangedLeader) && lost != 0 && known[key{0, lost}] == nil {
			add(&leadership{term: old[f.Member], leader: an.member(lost), from: an.start, began: f, predatesLogs: true})
		}
	}
	an.placeEarlierLeaders()
	slices.SortStableFunc(an.leaderships, func(a, b *leadership) int { return cmp.Compare(a.term, b.term) })
	an.findStepDowns()
}

// placeEarlierLeaders corrects the leaderships that are known only from their loss. Such a leader may be found again in the same
// term, and another member's log may go back to before it.
func (an leaderFinder) placeEarlierLeaders() {
	all := slices.Clone(an.leaderships)
	for _, r := range all {
		if !r.predatesLogs {
			continue
		}
		for _, o := range all {
			foundAgain := o.leader == r.leader && o.term == r.began.Term && !o.confirmed
			same := o != r && r.term == 0 && foundAgain
			earlier := !o.predatesLogs && o.from < r.began.At-an.electionTimeout
			switch {
			case same:
				o.from, o.began, o.predatesLogs = r.from, r.began, true
			case earlier && r.term > o.term:
				r.from = max(r.from, o.from, an.byID[r.began.Member].facts[0].At)
			}
			if same || earlier && r.term == 0 {
				an.leaderships = slices.DeleteFunc(an.leaderships, func(x *leadership) bool { return x == r })
				break
			}
		}
	}
}

// findStepDowns finds the lines in which leaders stepped down. It makes one pass over each member's facts,
// because a separate search for each leadership would take quadratic time in logs with thousands of terms.
func (an leaderFinder) findStepDowns() {
	began := map[*fact.Fact]*leadership{} // keyed by the line in which the leader reports its own election
	others := map[*member][]*leadership{}
	for _, r := range an.leaderships {
		if !r.predatesLogs && r.began.Member == r.leader.id && began[r.began] == nil && r.began.At == r.from {
			began[r.began] = r // timestamps can be equal, so go by the order of the lines
		} else {
			others[r.leader] = append(others[r.leader], r)
		}
	}
	for _, m := range an.members {
		coming := others[m]
		slices.SortStableFunc(coming, func(a, b *leadership) int { return cmp.Compare(a.from, b.from) })
		var open []*leadership // the leaderships that have begun but not ended, sorted by term
		begin := func(r *leadership) {
			i, _ := slices.BinarySearchFunc(open, r, func(a, b *leadership) int { return cmp.Compare(a.term, b.term) })
			open = slices.Insert(open, i, r)
		}
		for _, f := range m.facts {
			for ; len(coming) > 0 && coming[0].from <= f.At; coming = coming[1:] {
				begin(coming[0])
			}
			for ; len(open) > 0 && endsTerm(f, open[0].term); open = open[1:] {
				open[0].ended = f
			}
			if r := began[f]; r != nil {
				begin(r)
			}
		}
	}
}

// endsTerm reports whether a member's line shows that it does not lead a term any more.
func endsTerm(f *fact.Fact, term uint64) bool {
	return f.Kind == fact.BecameFollower && f.Term >= term || f.Kind == fact.BecameCandidate && f.Term > term
}

// findLateStarts finds the leaderships that are known only from a member that was not in touch during the election.
func (an leaderFinder) findLateStarts() {
	inTouch := map[*fact.Fact]bool{}
	for _, l := range an.leaderless {
		inTouch[l.foundLine] = !l.wasIsolated(an.electionTimeout) && l.lostLine.Peer != l.member.id
	}
	for _, r := range an.leaderships {
		t := an.winningCandidacy(r)
		followsVote := t != nil && len(t.votes) > 0 && r.from <= t.at+an.electionTimeout
		r.beganEarlier = r.predatesLogs || !r.confirmed && !inTouch[r.began] && !followsVote
	}
}

// leaderAt returns the last leadership that began at or before a time, or nil.
func (an *analysis) leaderAt(at record.Time) *leadership {
	next, _ := slices.BinarySearchFunc(an.leaderships, at+1, func(r *leadership, at record.Time) int { return cmp.Compare(r.from, at) })
	if next == 0 {
		return nil
	}
	return an.leaderships[next-1]
}

// winningCandidacy returns the candidacy that began a leadership, or nil.
func (an *analysis) winningCandidacy(r *leadership) *candidacy {
	if from := an.electionsFrom(r.term); len(from) > 0 && from[0].term == r.term {
		for _, t := range from[0].candidacies {
			if t.candidate == r.leader {
				return t
			}
		}
	}
	return nil
}

// electionsFrom returns the elections of the given term and all later ones.
func (an *analysis) electionsFrom(term uint64) []*election {
	i, _ := slices.BinarySearchFunc(an.elections, term, func(e *election, term uint64) int { return cmp.Compare(e.term, term) })
	return an.elections[i:]
}

// showsFirstElection reports whether the logs go back to the founding of the cluster. A member that joins later or has lost its
// data also starts in term 0.
func (an *analysis) showsFirstElection() bool {
	if len(an.leaderships) == 0 || !slices.ContainsFunc(an.facts, isFirstStart) {
		return false
	}
	first := an.leaderships[0]
	return first.term == 2 || slices.ContainsFunc(an.facts, func(f *fact.Fact) bool { // Only the list of the founders has entries of term 1.
		showsFoundersOnly := f.Kind == fact.AskedForVote && f.Last.Term == 1 || f.Kind == fact.Voted && f.PeerLast.Term == 1
		return f.Term == first.term && showsFoundersOnly
	})
}

func isFirstStart(f *fact.Fact) bool { return f.Kind == fact.Started && f.Term == 0 }
