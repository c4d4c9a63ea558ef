package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// Rollback has the details of a finding about members that restarted under their old ids with an empty or outdated data
// directory. Such a member has lost writes that it acknowledged, so its vote can elect a leader that lacks them.
//
// Finding.Members, Finding.Lines and Proofs are parallel slices. Finding.Lines has the line in which each member
// restarted.
type Rollback struct {
	Proofs  []*fact.Fact // for each member, a line that proves that it had more data before the restart
	Elected *Leadership  // the first leader that needed the vote of such a member; may be nil
	Holders []*Member    // the intact members that did not vote for Elected; only they may have the lost writes
	Outcome RollbackOutcome
}

// RollbackOutcome says whether the cluster still has the writes that a member lost.
type RollbackOutcome uint8

const (
	WritesKept    RollbackOutcome = iota // the leader didn't need the member's vote, or the member caught up or was removed
	WritesUnknown                        // the logs don't show whether the others still have their leader
	WritesAtRisk                         // only Holders may have the writes, and starting a member can overwrite them
	WritesGone                           // no remaining member can have the writes
)

// savedState is the term and commit index that a member has certainly had on disk, with the line that proves it. Few
// lines are proof, because raft logs a term or an entry before saving it: a crash can still lose it, and a new leader
// can overwrite the entry.
type savedState struct {
	term, commit uint64
	proof        *fact.Fact
}

// dataLoss describes a member that restarted with less data than it had saved before.
type dataLoss struct {
	start     *fact.Fact      // the line that raft logged at the restart
	had       savedState      // the state before the restart
	votes     map[uint64]bool // the terms in which the member voted before it recovered
	joined    bool            // the member has applied the leader's entries since the restart
	recovered bool
}

// addRollback adds a finding with a *Rollback if any member restarted with less data than it had before.
func addRollback(an *Cluster) {
	if an.Group().Program != record.Etcd || an.HasOngoing(func(f *Finding) bool { return f.ID == IDPartlyRestored || f.ID == IDNewCluster }) {
		return
	}
	all := findDataLosses(an)
	if len(all) == 0 {
		return
	}
	elected, voters := electionWithLostData(an, all)
	// If a restore rolled back a member, withdraw the finding of addOrigin that the whole cluster was restored.
	an.Findings = slices.DeleteFunc(an.Findings, func(f *Finding) bool {
		return f.ID == IDRestored && slices.ContainsFunc(all, func(r *dataLoss) bool { return r.start == f.Lines[0] })
	})
	// A loss no longer matters if the member has recovered or been removed, unless its vote helped to elect a leader.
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
	case elected == nil && hasIndependentLeader(an, found.Members): // The outcome is WritesKept.
	case elected == nil && mayStillHaveLeader(an, found.Lines):
		details.Outcome = WritesUnknown
	default:
		found.Rank, details.Outcome = cause.Blocking, WritesAtRisk
	}
	addFinding(an, found)
}

// hasIndependentLeader reports whether the cluster ends with a working leader that did not need the votes of the given
// members. The caller has found no election that needed their votes. This function checks that none of them is the
// leader, and that no such vote can be missing from the logs: each member's log reaches the election, or the member was
// absent then.
func hasIndependentLeader(an *Cluster, members []*Member) bool {
	l := an.WorkingLeadership()
	return l != nil && !slices.ContainsFunc(members, func(m *Member) bool {
		return m == l.Leader || m.processAtOrAfter(l.From) == nil && absenceAt(an, m, l.From) == nil
	})
}

// mayStillHaveLeader reports whether the other members may still have a leader, although the logs don't prove it.
// starts are the restarts that lost data. Unless the logs rule out a leader, there are two such cases: the logs are
// mixed, or only one member lost data and it crashed in a way that shows that its peers were running (see
// dataLossCrash).
func mayStillHaveLeader(an *Cluster, starts []*fact.Fact) bool {
	if an.LacksMajority() || an.EndsLeaderless() || len(an.Shutdown) > 0 {
		return false
	}
	return an.IsMixed() || len(starts) == 1 && dataLossCrash(an.Logs, starts[0]) != nil
}

// findDataLosses finds the restarts at which a member had lost data. It tracks what each member must have saved, and
// compares that with the term and last index that raft logs at startup.
func findDataLosses(an *Cluster) (all []*dataLoss) {
	saved := map[fact.ID]savedState{}
	leaders := map[fact.ID]*fact.Fact{} // the first leader that each member's current process has known
	active := map[fact.ID]*fact.Fact{}  // the last line in which each member led, followed or voted
	terms := map[fact.ID][]*fact.Fact{} // the lines that show each member's term since its last start
	open := map[fact.ID]*dataLoss{}     // the losses from which members have not recovered yet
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
		// Both the candidate and the voter saved the term before they sent their messages.
		case f.Kind == fact.GotVote && !f.PreVote && f.Peer != f.Member:
			save(f.Member, f.Term, f)
			// The voter's own log must have reached this term too. Otherwise clock skew could put the vote on the wrong
			// side of a restart.
			if own := terms[f.Peer]; len(own) > 0 && own[len(own)-1].Term == f.Term {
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

// lostTerm returns a line that proves that a member had saved a higher term than the one with which it restarts, or
// nil. lines are from before the restart. The first line with a higher term is proof if the member kept running for
// saveDelayMax afterwards.
func lostTerm(an *Cluster, start *fact.Fact, lines []*fact.Fact) *fact.Fact {
	i := slices.IndexFunc(lines, func(f *fact.Fact) bool { return f.Term > start.Term })
	if i < 0 {
		return nil
	}
	m, due := an.ByID[start.Member], lines[i].At+saveDelayMax
	p := m.processAtOrAfter(lines[i].At)
	hasLogged := p != nil && due < p.To && p.To < start.At
	a := First(an.AbsencesStartingIn(lines[i].At-saveDelayMax, start.At), func(a *Absence) bool { return a.Member == m })
	// A healthy member may log nothing for hours, so also use the time at which a peer saw its connection break.
	isEndSeen := a != nil && a.seenBreak && a.Disconnect.Fault != fact.FaultTimeout
	if hasLogged || isEndSeen && a.From > due {
		return lines[i]
	}
	return nil
}

// lostState checks whether a member lost data at the given start. If so, it returns the state that the member had
// before. Otherwise the proof in the result is nil. active is the last line in which the member led, followed or voted,
// or nil.
func lostState(an *Cluster, start *fact.Fact, saved savedState, active *fact.Fact) savedState {
	if active != nil && (IsFirstStart(start) || start.IsRestoredStart()) {
		// A member that starts empty or restored has lost data if it was active before. But if active is a peer's line,
		// and the member's own log shows that term after the start, the peer's clock may just be behind.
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

// dataLossCrash returns the error with which a process crashed soon after its start because its peers expected data
// that it lacks, such as "tocommit is out of range". It returns nil if there is no such crash.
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

// isRecoveredBy reports whether a member's line shows that it has its data again, either from the leader or by
// restarting with its old data directory. It also updates r.joined. Catching up doesn't repair a restored member,
// because it applies the leader's entries to a database that already contains some of them.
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

// electionWithLostData returns the first leadership that got a vote from a member that had lost data. It skips
// elections in which the intact voters are known to have been a quorum by themselves. It also returns the members that
// voted for that leader, or that refused although their Raft logs were no newer than the leader's.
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
			// m refused only because it had voted for another candidate. Its Raft log is no newer than the leader's, so
			// count it as a voter.
			if m := an.ByID[f.Member]; hasNoNewerEntry && m != nil && !slices.Contains(voters, m) {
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
