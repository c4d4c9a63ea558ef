package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// Candidacy is one member's attempt to be elected.
type Candidacy struct {
	Candidate *Member
	Term      uint64
	At        record.Time
	Began     *fact.Fact // the candidate's own line or, without it, the first line of a peer about the candidacy
	votes     []Vote     // the votes that the candidate received, including its own
	Refusals  []Vote
	Won       bool
}

// Vote records a member's response to a vote request, whether granted or refused.
type Vote struct {
	Voter *Member
	Proof *fact.Fact
}

// memberTerm is the map key of a candidacy or a leadership.
type memberTerm struct {
	term uint64
	id   fact.ID
}

// findElections collects the candidates of each term and the answers that they got.
func findElections(an *Cluster) {
	known := map[memberTerm]*Candidacy{}
	candidacyOf := func(id fact.ID, f *fact.Fact) *Candidacy {
		key := memberTerm{f.Term, id}
		if known[key] == nil {
			known[key] = &Candidacy{Candidate: an.ByID[id], Term: f.Term, At: f.At, Began: f}
			an.candidacies = append(an.candidacies, known[key])
		}
		return known[key]
	}
	for _, f := range an.Facts {
		if f.PreVote || f.Member == 0 {
			continue
		}
		switch f.Kind {
		case fact.BecameCandidate:
			t := candidacyOf(f.Member, f)
			t.At, t.Began = f.At, f
		case fact.AskedForVote:
			candidacyOf(f.Member, f)
		case fact.BecameLeader:
			candidacyOf(f.Member, f).Won = true
		case fact.GotVote:
			candidacyOf(f.Member, f).addVote(an.ByID[f.Peer], f)
		case fact.GotRefusal:
			candidacyOf(f.Member, f).addRefusal(an.ByID[f.Peer], f)
		case fact.Voted:
			candidacyOf(f.Peer, f).addVote(an.ByID[f.Member], f)
		case fact.RefusedVote:
			candidacyOf(f.Peer, f).addRefusal(an.ByID[f.Member], f)
		}
	}
	slices.SortStableFunc(an.candidacies, func(a, b *Candidacy) int { return cmp.Compare(a.Term, b.Term) })
}

func (c *Candidacy) addVote(by *Member, proof *fact.Fact) {
	if !slices.ContainsFunc(c.votes, func(v Vote) bool { return v.Voter == by }) {
		c.votes = append(c.votes, Vote{by, proof})
	}
}

// addRefusal records that a member refused its vote. It prefers that member's own line as proof, because
// the line gives the reason.
func (c *Candidacy) addRefusal(by *Member, proof *fact.Fact) {
	i := slices.IndexFunc(c.Refusals, func(v Vote) bool { return v.Voter == by })
	switch {
	case i < 0:
		c.Refusals = append(c.Refusals, Vote{by, proof})
	case proof.Kind == fact.RefusedVote:
		c.Refusals[i].Proof = proof
	}
}

// Supporters returns the votes for the candidate besides its own.
func (c *Candidacy) Supporters() []Vote {
	return Filter(c.votes, func(v Vote) bool { return v.Voter != c.Candidate })
}

// Leadership is the period in which a member led a term.
type Leadership struct {
	Term         uint64 // 0 if the term is unknown, which can happen with PredatesLogs
	Leader       *Member
	From         record.Time
	Confirmed    bool // the start time comes from the leader's own log
	Began        *fact.Fact
	Ended        *fact.Fact // the line in which the leader stepped down; nil if its log has none
	BeganEarlier bool       // From is only when a member learned of the leader, perhaps long after the election
	PredatesLogs bool       // the leadership began before the start of the logs
}

// findLeaderships finds the leader of each term, and when each leader stepped down.
func findLeaderships(an *Cluster) {
	known := map[memberTerm]*Leadership{} // a member's first leadership is also stored under term 0
	add := func(r *Leadership) *Leadership {
		an.Leaderships = append(an.Leaderships, r)
		known[memberTerm{r.Term, r.Leader.ID}] = r
		if first := (memberTerm{0, r.Leader.ID}); known[first] == nil {
			known[first] = r
		}
		return r
	}
	old := map[fact.ID]uint64{} // each member's term before its latest term change
	for _, f := range an.Facts {
		switch f.Kind {
		case fact.StartedElection, fact.HeardHigherTerm:
			old[f.Member] = f.Term
		case fact.BecameLeader, fact.LearnedLeader, fact.ChangedLeader:
			id := f.Peer
			if f.Kind == fact.BecameLeader {
				id = f.Member
			}
			r := known[memberTerm{f.Term, id}]
			if r == nil {
				r = add(&Leadership{Term: f.Term, Leader: ensureMember(an, id), From: f.At, Began: f})
			}
			if f.Kind == fact.BecameLeader && !r.Confirmed {
				r.From, r.Began, r.Confirmed = f.At, f, true
			}
		}
		lost := f.Peer
		if f.Kind == fact.ChangedLeader {
			lost = f.Other
		}
		if (f.Kind == fact.LostLeader || f.Kind == fact.ChangedLeader) && lost != 0 && known[memberTerm{0, lost}] == nil {
			add(&Leadership{Term: old[f.Member], Leader: ensureMember(an, lost), From: an.Start, Began: f, PredatesLogs: true})
		}
	}
	correctEarlierLeaders(an)
	slices.SortStableFunc(an.Leaderships, func(a, b *Leadership) int { return cmp.Compare(a.Term, b.Term) })
	findStepDowns(an)
}

// correctEarlierLeaders corrects the PredatesLogs leaderships, which were inferred only from a member reporting that it
// lost that leader. If the member finds the same leader again in the same term, the two leaderships are merged. If
// another member's log shows an older leadership, the inferred one did not predate the logs after all: it is moved to a
// later time, or dropped if its term is unknown.
func correctEarlierLeaders(an *Cluster) {
	all := slices.Clone(an.Leaderships)
	for _, r := range all {
		if !r.PredatesLogs {
			continue
		}
		for _, o := range all {
			foundAgain := o.Leader == r.Leader && o.Term == r.Began.Term && !o.Confirmed
			same := o != r && r.Term == 0 && foundAgain
			earlier := !o.PredatesLogs && o.From < r.Began.At-an.ElectionTimeout
			switch {
			case same:
				o.From, o.Began, o.PredatesLogs = r.From, r.Began, true
			case earlier && r.Term > o.Term:
				r.From = max(r.From, o.From, an.ByID[r.Began.Member].Facts[0].At)
			}
			if same || earlier && r.Term == 0 {
				an.Leaderships = slices.DeleteFunc(an.Leaderships, func(x *Leadership) bool { return x == r })
				break
			}
		}
	}
}

// findStepDowns finds the lines in which leaders stepped down. It makes one pass over each member's facts,
// because a separate search for each leadership would take quadratic time in logs with thousands of terms.
func findStepDowns(an *Cluster) {
	began := map[*fact.Fact]*Leadership{} // keyed by the line in which the leader reports its own election
	others := map[*Member][]*Leadership{}
	for _, r := range an.Leaderships {
		if !r.PredatesLogs && r.Began.Member == r.Leader.ID && r.Began.At == r.From {
			began[r.Began] = r // timestamps can be equal, so go by the order of the lines
		} else {
			others[r.Leader] = append(others[r.Leader], r)
		}
	}
	for _, m := range an.Members {
		upcoming := others[m]
		slices.SortStableFunc(upcoming, func(a, b *Leadership) int { return cmp.Compare(a.From, b.From) })
		var open []*Leadership // the leaderships that have begun but not ended, sorted by term
		begin := func(r *Leadership) {
			i, _ := slices.BinarySearchFunc(open, r, func(a, b *Leadership) int { return cmp.Compare(a.Term, b.Term) })
			open = slices.Insert(open, i, r)
		}
		for _, f := range m.Facts {
			for ; len(upcoming) > 0 && upcoming[0].From <= f.At; upcoming = upcoming[1:] {
				begin(upcoming[0])
			}
			for ; len(open) > 0 && endsTerm(f, open[0].Term); open = open[1:] {
				open[0].Ended = f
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

// markUncertainElectionTimes sets Leadership.BeganEarlier. The time of an election is uncertain if the only evidence
// comes from a member that was out of contact then.
func markUncertainElectionTimes(an *Cluster) {
	inTouch := map[*fact.Fact]bool{}
	for _, l := range an.Leaderless {
		inTouch[l.FoundLine] = !l.wasOutOfContact(an.ElectionTimeout) && l.LostLine.Peer != l.Member.ID
	}
	for _, r := range an.Leaderships {
		t := an.WinningCandidacy(r)
		followsVote := t != nil && len(t.votes) > 0 && r.From <= t.At+an.ElectionTimeout
		r.BeganEarlier = r.PredatesLogs || !r.Confirmed && !inTouch[r.Began] && !followsVote
	}
}

// LeaderAt returns the last leadership that began at or before a time, or nil.
func (an *Cluster) LeaderAt(at record.Time) *Leadership {
	next, _ := slices.BinarySearchFunc(an.Leaderships, at+1, func(r *Leadership, at record.Time) int { return cmp.Compare(r.From, at) })
	if next == 0 {
		return nil
	}
	return an.Leaderships[next-1]
}

// WinningCandidacy returns the candidacy that began a leadership, or nil.
func (an *Cluster) WinningCandidacy(r *Leadership) *Candidacy {
	return First(an.Candidacies(r.Term, r.Term+1), func(t *Candidacy) bool { return t.Candidate == r.Leader })
}

// Candidacies returns the candidacies whose terms are in [from, to).
func (an *Cluster) Candidacies(from, to uint64) []*Candidacy {
	return sliceBetween(an.candidacies, from, to-1, func(t *Candidacy) uint64 { return t.Term })
}

// ShowsFirstElection reports whether the logs go back to the bootstrap of the cluster. A start in term 0 is not enough,
// because a member that joins later or has lost its data also starts in term 0.
func (an *Cluster) ShowsFirstElection() bool {
	if len(an.Leaderships) == 0 || !slices.ContainsFunc(an.Facts, IsFirstStart) {
		return false
	}
	first := an.Leaderships[0]
	// The only entries of term 1 are those that add the initial members.
	return first.Term == 2 || slices.ContainsFunc(an.Facts, func(f *fact.Fact) bool {
		showsFoundersOnly := f.Kind == fact.AskedForVote && f.Last.Term == 1 || f.Kind == fact.Voted && f.PeerLast.Term == 1
		return f.Term == first.Term && showsFoundersOnly
	})
}

// IsFirstStart reports whether a fact shows a member starting without any Raft state.
func IsFirstStart(f *fact.Fact) bool { return f.Kind == fact.Started && f.Term == 0 }
