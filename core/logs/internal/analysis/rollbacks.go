package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// Rollback has the details of a finding about members that came back empty or with older data under their old ids. Its lines are
// their starts. Such a member has forgotten writes that it acknowledged, so its vote can elect a leader that lacks them.
type Rollback struct {
	Proofs  []*fact.Fact // for each start, a line that shows that the member has had more
	Elected *Leadership  // the first leader that needed the vote of such a member; may be nil
	Holders []*Member    // the members that may have the only copy of a write
	Outcome RollbackOutcome
}

// RollbackOutcome says what has become of the writes that a member has forgotten.
type RollbackOutcome uint8

const (
	WritesKept    RollbackOutcome = iota // the others have a leader that did not need its vote, or it has caught up or been removed
	WritesUnknown                        // the logs don't show whether the others still have their leader
	WritesAtRisk                         // they may exist only on the holders, and a start can overwrite them
	WritesGone                           // no member is left that may have them
)

// savedState is what a member has surely had on its disk. raft logs a term or an entry before it is saved, and a crash or a new leader
// can take those back, so few lines count.
type savedState struct {
	term, commit uint64
	proof        *fact.Fact
}

// dataLoss is one member's time without data that it once had.
type dataLoss struct {
	start     *fact.Fact
	had       savedState
	votes     map[uint64]bool // the terms in which it voted meanwhile
	joined    bool            // it has since applied the leader's entries
	recovered bool
}

// addRollback adds a finding with a *Rollback.
func addRollback(an *Cluster) {
	if an.Group().Program != record.Etcd || an.Has(func(f *Finding) bool { return f.ID == IDPartlyRestored || f.ID == IDNewCluster }) {
		return
	}
	all := findDataLosses(an)
	if len(all) == 0 {
		return
	}
	elected, voters := electionWithLostData(an, all)
	an.Findings = slices.DeleteFunc(an.Findings, func(f *Finding) bool { // The restore of some members is not the cluster's origin.
		return f.ID == IDRestored && slices.ContainsFunc(all, func(r *dataLoss) bool { return r.start == f.Lines[0] })
	})
	isSettled := func(r *dataLoss) bool {
		return (r.recovered || an.WasRemoved(an.ByID[r.start.Member])) && (elected == nil || !r.votes[elected.Term])
	}
	pending := slices.DeleteFunc(slices.Clone(all), isSettled)
	if len(pending) > 0 {
		all = pending
	}
	details := &Rollback{Elected: elected}
	found := &Finding{ID: IDRolledBack, Rank: cause.NoMajority, At: all[0].start.At, Details: details}
	for _, r := range all {
		if m := an.ByID[r.start.Member]; !slices.Contains(found.Members, m) {
			found.Members, found.Lines, details.Proofs = append(found.Members, m), append(found.Lines, r.start), append(details.Proofs, r.had.proof)
		}
	}
	details.Holders = slices.DeleteFunc(slices.Clone(an.Members), func(m *Member) bool {
		return an.WasRemoved(m) || slices.Contains(found.Members, m) || slices.Contains(voters, m)
	})
	switch {
	case len(pending) == 0:
		found.Over = true
	case an.KnowsVoters && len(details.Holders) == 0:
		found.Over, details.Outcome = true, WritesGone
	case elected == nil && hasIndependentLeader(an, found.Members):
	case elected == nil && mayStillHaveLeader(an, found.Lines):
		details.Outcome = WritesUnknown
	default:
		found.Rank, details.Outcome = cause.Blocking, WritesAtRisk
	}
	addFinding(an, found)
}

// hasIndependentLeader reports whether another member leads at the end, and the logs would show it if one of some members had voted for it.
func hasIndependentLeader(an *Cluster, members []*Member) bool {
	l := an.WorkingLeadership()
	return l != nil && !slices.ContainsFunc(members, func(m *Member) bool {
		return m == l.Leader || m.processAtOrAfter(l.From) == nil && absenceAt(an, m, l.From) == nil
	})
}

// mayStillHaveLeader reports whether the logs leave open who leads at the end, although a leader has called the one member with these
// starts, or only because they are mixed.
func mayStillHaveLeader(an *Cluster, starts []*fact.Fact) bool {
	if an.LacksMajority() || an.EndsLeaderless() || len(an.Shutdown) > 0 {
		return false
	}
	return an.IsMixed() || len(starts) == 1 && dataLossCrash(an.Logs, starts[0]) != nil
}

// findDataLosses compares each start with what earlier lines show about the member's data.
func findDataLosses(an *Cluster) (all []*dataLoss) {
	saved := map[fact.ID]savedState{}
	leaders := map[fact.ID]*fact.Fact{} // the first leader that each member's current process has known
	active := map[fact.ID]*fact.Fact{}  // the last line in which each member led, followed or voted
	terms := map[fact.ID][]*fact.Fact{} // the lines in which each member has named its term since it started
	open := map[fact.ID]*dataLoss{}
	save := func(id fact.ID, term uint64, proof *fact.Fact) {
		if s := saved[id]; term > s.term || proof.Commit > s.commit {
			saved[id] = savedState{max(s.term, term), max(s.commit, proof.Commit), proof}
		}
	}
	for _, f := range an.Facts {
		if f.At == 0 || f.Member == 0 {
			continue
		}
		if r := open[f.Member]; r != nil && r.isRecoveredBy(f) {
			r.recovered, open[f.Member] = true, nil
		}
		namesTerm := f.ShowsLeader() || f.IsAny(fact.BecameFollower, fact.BecameCandidate, fact.Voted)
		if namesTerm && !f.PreVote && f.Term > 1 { // Term 1 has no leader, and so no writes.
			terms[f.Member] = append(terms[f.Member], f)
		}
		switch {
		case f.Kind == fact.Started:
			if line := lostTerm(an, f, terms[f.Member]); line != nil {
				save(f.Member, line.Term, line)
			}
			if had := lostState(an, f, saved[f.Member], active[f.Member]); had.proof != nil && open[f.Member] == nil {
				open[f.Member] = &dataLoss{start: f, had: had, votes: map[uint64]bool{}}
				all, saved[f.Member] = append(all, open[f.Member]), savedState{}
			}
			leaders[f.Member], active[f.Member], terms[f.Member] = nil, nil, nil
			save(f.Member, f.Term, f)
		case f.ShowsLeader():
			leaders[f.Member], active[f.Member], active[f.Peer] = cmp.Or(leaders[f.Member], f), f, f
		case f.Kind == fact.Published && leaders[f.Member] != nil:
			save(f.Member, leaders[f.Member].Term, leaders[f.Member])
		case f.Kind == fact.GotVote && !f.PreVote && f.Peer != f.Member: // Both have saved the term before they sent anything.
			save(f.Member, f.Term, f)
			if own := terms[f.Peer]; len(own) > 0 && own[len(own)-1].Term == f.Term { // Clocks may differ, so its own log must agree.
				save(f.Peer, f.Term, f)
			}
			active[f.Peer] = f
		}
		if r := open[voterOf(f)]; r != nil {
			r.votes[f.Term] = true
		}
	}
	return all
}

// saveDelayMax is how long a member may take to save a term that it has logged.
const saveDelayMax = 2 * record.Second

// lostTerm returns the first line with a higher term than start. It returns nil unless the member then ran long enough to save that term.
func lostTerm(an *Cluster, start *fact.Fact, lines []*fact.Fact) *fact.Fact {
	i := slices.IndexFunc(lines, func(f *fact.Fact) bool { return f.Term > start.Term })
	if i < 0 {
		return nil
	}
	m, due := an.ByID[start.Member], lines[i].At+saveDelayMax
	p := m.processAtOrAfter(lines[i].At)
	hasLogged := p != nil && due < p.To && p.To < start.At
	a := First(an.AbsencesStartingIn(lines[i].At-saveDelayMax, start.At), func(a *Absence) bool { return a.Member == m })
	isEndSeen := a != nil && a.seenBreak && a.Disconnect.Fault != fact.FaultTimeout // A healthy member may log nothing for hours.
	if hasLogged || isEndSeen && a.From > due {
		return lines[i]
	}
	return nil
}

// lostState returns what a member had before a start that lacks it, and otherwise a state without a proof. active may be nil.
func lostState(an *Cluster, start *fact.Fact, saved savedState, active *fact.Fact) savedState {
	if active != nil && (IsFirstStart(start) || start.IsRestoredStart()) {
		// If the member's own log has that term only later, the peer's clock is behind.
		comesLater := func(f *fact.Fact) bool { return f.Term == active.Term && f.At >= start.At }
		if active.Member == start.Member || !slices.ContainsFunc(an.ByID[start.Member].Facts, comesLater) {
			saved.term, saved.proof = max(saved.term, active.Term), active
		}
	}
	if start.Term >= saved.term && start.Last.Index >= saved.commit {
		saved.proof = dataLossCrash(an.Logs, start)
	}
	return saved
}

// dataLossCrash returns the line with which a process ends soon after its start because a leader counts on entries that it lacks, or nil.
func dataLossCrash(logs *reading.Logs, start *fact.Fact) *fact.Fact {
	f := logs.ProcessOf(start).Cause
	if f == nil || logs.Streams[start.Stream].Mixed || f.At-start.At > reading.SilenceMax {
		return nil
	}
	if row := f.Cause(); !row.ProvesPeer || row.MayNeed != cause.ReplaceData {
		return nil
	}
	return f
}

// isRecoveredBy reports whether a member's line shows that it has its data again, from the leader or from its old folder. Catching up doesn't
// cure a restored member: it applies the leader's entries to a database that already has some of them.
func (r *dataLoss) isRecoveredBy(f *fact.Fact) bool {
	r.joined = r.joined || f.Kind == fact.Published
	isLevel := f.Last.Term >= max(r.had.term, r.start.Last.Term+1) && f.Last.Index >= r.had.commit
	if r.start.IsRestoredStart() {
		return f.Kind == fact.Started && isLevel && !r.joined
	}
	return r.joined || isLevel
}

// voterOf returns the member whose vote a line shows, or 0.
func voterOf(f *fact.Fact) fact.ID {
	switch {
	case f.PreVote:
	case f.IsAny(fact.Voted, fact.BecameCandidate, fact.BecameLeader):
		return f.Member
	case f.Kind == fact.GotVote:
		return f.Peer
	}
	return 0
}

// electionWithLostData returns the first leadership for which a member voted without its data, and those who voted for it. It skips
// one for which the intact members are known to have been enough.
func electionWithLostData(an *Cluster, all []*dataLoss) (*Leadership, []*Member) {
	for _, l := range an.Leaderships {
		voters := []*Member{l.Leader}
		if c := an.WinningCandidacy(l); c != nil {
			for _, v := range c.Supporters() {
				voters = append(voters, v.Voter)
			}
		}
		for _, f := range FactsBetween(an.Facts, l.From-an.ElectionTimeout, l.From+an.ElectionTimeout) {
			hasNoNewerEntry := f.Kind == fact.RefusedVote && f.Peer == l.Leader.ID && f.Term == l.Term && !f.Last.Newer(f.PeerLast)
			if m := an.ByID[f.Member]; hasNoNewerEntry && m != nil && !slices.Contains(voters, m) { // It had only voted for another.
				voters = append(voters, m)
			}
		}
		intact := slices.DeleteFunc(slices.Clone(voters), func(m *Member) bool {
			return slices.ContainsFunc(all, func(r *dataLoss) bool { return r.start.Member == m.ID && r.votes[l.Term] })
		})
		if len(intact) < len(voters) && (!an.KnowsVoters || len(intact) < an.MembershipAt(l.From).Quorum()) {
			return l, voters
		}
	}
	return nil, nil
}
