package analysis

import (
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// findCause determines why the leader was lost, and when it stopped working. It tries the detectors in
// order, the most reliable first.
func findCause(an *Cluster, g *LeaderGap) {
	r, leader := g.Before, g.Before.Leader
	noticed := g.To // when the first member noticed that the leader was gone
	for _, l := range leaderlessStartingIn(an, r.From, g.To) {
		if l.LostLine.Peer == leader.ID {
			noticed = min(noticed, leaderLossTime(an, l))
		}
	}
	if r.Ended != nil {
		noticed = min(noticed, r.Ended.At)
	}
	g.From = noticed
	detectors := []func(*Cluster, *LeaderGap, record.Time) bool{detectTransfer, detectStop, detectQuorumLoss, detectHigherTerm, detectStall, detectUnreachable}
	for _, detect := range detectors {
		if detect(an, g, noticed) {
			break
		}
	}
	if g.Cause != CauseUnknown && g.Cause != CauseUnreachable {
		return
	}
	// The cause is unclear, so infer what we can from the first member that lost the leader.
	for _, l := range leaderlessStartingIn(an, r.From, g.To) {
		if leaderLossTime(an, l) != noticed || l.LostLine.Peer != leader.ID {
			continue
		}
		g.Evidence = append(g.Evidence, l.LostLine)
		switch {
		case l.Member == leader || g.BeganEarlier:
		case l.wasOutOfContact(an.ElectionTimeout) && l.FoundLine != nil && l.FoundLine.At == l.firstContact:
			g.BeganEarlier, g.MissedBy = true, l.Member
		case l.wasOutOfContact(an.ElectionTimeout) && l.firstContact < an.End && !an.PreVote:
			g.BeganEarlier, g.Disruptor = true, l.Member
		case l.wasOutOfContact(an.ElectionTimeout), mayBeTransfer(an, g, l):
			g.BeganEarlier = true
		default: // the follower had already waited one election timeout before it reported the loss
			g.From, g.BeganEarlier = max(noticed-an.ElectionTimeout, r.From), true
		}
	}
	if f := delayedVoteRequests(an, noticed); f != nil && g.Cause == CauseUnknown && g.Disruptor == nil && f.Peer != leader.ID {
		g.Disruptor, g.Evidence = an.ByID[f.Peer], append([]*fact.Fact{f}, g.Evidence...)
	}
	switch {
	case len(g.Evidence) > 0:
		g.BeganEarlier = true
	case r.Ended != nil:
		g.BeganEarlier = true
		g.Evidence = append(g.Evidence, r.Ended)
		if g.learnedOfSuccessorLate() {
			g.MissedBy = leader
		}
	case g.After != nil && g.After.Began.Kind == fact.ChangedLeader: // the follower had already waited one election timeout
		g.Evidence, g.From, g.BeganEarlier = []*fact.Fact{g.After.Began}, max(g.To-an.ElectionTimeout, r.From), true
	case g.After != nil:
		g.Evidence, g.MissedBy = []*fact.Fact{g.After.Began}, an.ByID[g.After.Began.Member]
	}
}

// learnedOfSuccessorLate reports whether the first evidence of the next leader is in the old leader's log, which
// learned of it only after the election.
func (g *LeaderGap) learnedOfSuccessorLate() bool {
	old, next := g.Before, g.After
	return next != nil && next.Leader != old.Leader && next.Began.Member == old.Leader.ID && old.Ended.Term == next.Term
}

// delayedVoteRequests returns the line about a burst of ignored vote requests shortly before the given
// time, or nil. Such a burst shows that the sender had been cut off and had campaigned repeatedly.
func delayedVoteRequests(an *Cluster, before record.Time) *fact.Fact {
	attempts := 1 + uint32(record.Second/an.ElectionTimeout) // the most elections that a member can start in one second
	isBurst := func(f *fact.Fact) bool { return f.Kind == fact.IgnoredVoteRequest && !f.PreVote && f.Count > attempts }
	return First(FactsBetween(an.Facts, before-an.longestTimeout(), before), isBurst)
}

// leaderLossTime returns the earliest time at which a leaderless period is evidence that the whole cluster had no
// leader. For a member that was out of contact, that is when it reached its peers again.
func leaderLossTime(an *Cluster, l *LeaderlessPeriod) record.Time {
	if l.wasOutOfContact(an.ElectionTimeout) && l.LostLine.Peer != l.Member.ID {
		return l.firstContact
	}
	return l.From
}

// detectTransfer and the other detectors look for the cause of a gap, and record it in g with its evidence. They return
// true if the search is over. Their last argument is when the first member noticed that the leader was gone.
func detectTransfer(an *Cluster, g *LeaderGap, _ record.Time) bool {
	if g.After == nil {
		return false
	}
	for _, f := range FactsBetween(an.Facts, max(g.Before.From, g.To-an.GracePeriod()), g.To) {
		handsOver := f.Kind == fact.TransferStarted && f.Member == g.Before.Leader.ID && f.Peer == g.After.Leader.ID
		takesOver := f.Kind == fact.GotTimeoutNow && f.Member == g.After.Leader.ID && f.Peer == g.Before.Leader.ID
		if handsOver || takesOver {
			g.Cause, g.Evidence = CauseTransfer, append(g.Evidence, f)
		}
	}
	if f := voteWithoutPreVote(an, g); g.Cause != CauseTransfer && f != nil {
		g.Cause, g.Evidence = CauseTransfer, []*fact.Fact{f}
	}
	if g.Cause != CauseTransfer && shutDownAfterChange(an, g) {
		g.Cause, g.Evidence = CauseTransfer, []*fact.Fact{g.After.Began}
	}
	if g.Cause == CauseTransfer {
		g.From = min(g.To, g.Evidence[len(g.Evidence)-1].At)
	}
	return g.Cause == CauseTransfer
}

// shutDownAfterChange reports whether a follower switched directly from one leader to the next, and the old leader
// closed its connections gracefully right afterwards. That is all that a follower logs of a leadership transfer if the
// new leader's entries arrive before its vote request.
func shutDownAfterChange(an *Cluster, g *LeaderGap) bool {
	change, old := g.After.Began, g.Before.Leader
	isDirect := change.Kind == fact.ChangedLeader && change.Member != old.ID && g.After.Term == g.Before.Term+1
	if hasExactTime := change.At != 0 && !change.Coarse; !isDirect || !hasExactTime {
		return false
	}
	reports := FactsBetween(old.peerReports, change.At-an.ElectionTimeout, change.At+an.ElectionTimeout/2)
	i := slices.IndexFunc(reports, func(f *fact.Fact) bool { return isConnectionLoss(f) && f.At >= g.Before.From })
	return i >= 0 && reports[i].At >= change.At && reports[i].Fault == fact.FaultEnded && !old.HasLog
}

// voteWithoutPreVote returns the line in which a third member votes for the next leader without having been asked for a
// pre-vote, or nil. With PreVote on, only the target of a leadership transfer skips the pre-vote.
func voteWithoutPreVote(an *Cluster, g *LeaderGap) *fact.Fact {
	t := an.WinningCandidacy(g.After)
	if t == nil || t.Began.Kind != fact.Voted || g.After.Term != g.Before.Term+1 || g.After.Leader == g.Before.Leader {
		return nil
	}
	voter, since := an.ByID[t.Began.Member], t.At-an.longestTimeout()
	if voter == g.Before.Leader || len(voter.Facts) == 0 || !an.PreVote {
		return nil
	}
	for _, f := range slices.Backward(FactsBetween(voter.Facts, since, t.At)) {
		// The old leader was still working at this point, so earlier lines don't matter.
		if f.Kind == fact.LearnedLeader && f.Peer == g.Before.Leader.ID {
			return t.Began
		}
		missesLeader := isConnectionLoss(f) && f.Peer == g.Before.Leader.ID
		if f.PreVote || f.IsAny(fact.Started, fact.StartedElection) || missesLeader {
			return nil
		}
	}
	if voter.Facts[0].At > since {
		return nil
	}
	return t.Began
}

// mayBeTransfer reports whether a member may have lost its leader through a leadership transfer, and so without waiting
// for an election timeout.
func mayBeTransfer(an *Cluster, g *LeaderGap, l *LeaderlessPeriod) bool {
	may := l.Member.Facts[0].At > l.From-reconnectMax // the log begins too late to rule out a transfer
	for _, f := range FactsBetween(l.Member.Facts, l.From-an.ElectionTimeout, l.From+clockNoise) {
		switch {
		case f.Kind == fact.GotTimeoutNow:
			return true
		case f.PreVote || f.Kind == fact.BecamePreCandidate || f.Kind == fact.StartedElection && !may:
			return false
		}
		may = may || f.Kind == fact.Voted && f.Term == g.Before.Term+1
	}
	return may
}

func detectStop(an *Cluster, g *LeaderGap, noticed record.Time) bool {
	for _, a := range an.AbsencesStartingIn(g.Before.From, noticed+an.GracePeriod()) { // A shutdown takes a while.
		cameFirst := a.From <= noticed || a.Ending == EndSignal && a.Exit.At <= noticed
		if a.Member == g.Before.Leader && !a.TimedOut() && cameFirst && ledUntilStop(an, g, a) {
			g.Cause, g.From, g.Absences = CauseStopped, min(a.From, noticed), []*Absence{a}
			g.BeganEarlier = a.BeganEarlier()
			waited := func(l *LeaderlessPeriod) bool { return l.Member != a.Member && l.From == noticed }
			if a.HasUnknownStart() && slices.ContainsFunc(leaderlessStartingIn(an, g.Before.From, g.To), waited) { // The peers received heartbeats until one election timeout before they noticed.
				g.From, g.BeganEarlier = max(a.From, noticed-an.ElectionTimeout), true
			}
			return true
		}
	}
	return false
}

// ledUntilStop reports whether the logs show that a leader had not been replaced already when it stopped.
func ledUntilStop(an *Cluster, g *LeaderGap, a *Absence) bool {
	missesNoTerm := g.After == nil || g.After.Term == g.Before.Term+1 && !g.After.PredatesLogs
	ownLogShowsStop := a.Exit != nil || a.Ending == EndSudden || a.HasUnknownStart()
	return missesNoTerm || ownLogShowsStop || len(an.LostLeaderFacts(g)) > 0
}

func detectQuorumLoss(an *Cluster, g *LeaderGap, _ record.Time) bool {
	f := First(FactsBetween(g.Before.Leader.Facts, g.Before.From, g.To), func(f *fact.Fact) bool { return f.Kind == fact.LostQuorum })
	if f == nil {
		return false
	}
	g.Cause, g.Evidence = CauseNoQuorum, []*fact.Fact{f}
	g.From, g.BeganEarlier = max(f.At-an.ElectionTimeout, g.Before.From), true // the leader had already gone one election timeout without a quorum
	absent, members := absentVoters(an, f.At), an.MembershipAt(f.At)
	if !an.KnowsVoters || len(members.Voters)-len(absent) >= members.Quorum() {
		return true // no log shows that the majority was down
	}
	g.Absences = absent
	g.Decisive = g.Absences[:min(len(g.Absences), len(members.Voters)-members.Quorum()+1)]
	for _, a := range g.Absences {
		if an.SpareVotersAt(a.From) < 0 && !a.HasUnknownStart() && !a.BeganEarlier() { // this absence left the cluster without a majority
			g.From, g.BeganEarlier = min(g.From, a.From), false
			break
		}
	}
	return true
}

func detectHigherTerm(an *Cluster, g *LeaderGap, _ record.Time) bool {
	deposes := func(f *fact.Fact) bool { return f.Kind == fact.HeardHigherTerm && f.Term == g.Before.Term }
	f := First(FactsBetween(g.Before.Leader.Facts, g.Before.From, g.To), deposes)
	if f == nil {
		return false
	}
	if g.After != nil && g.After.Term == f.PeerTerm {
		return false // the higher term is just that of the next leader, so it is not the cause
	}
	if slices.ContainsFunc(FactsBetween(g.Before.Leader.Facts, f.At-an.ElectionTimeout, f.At), func(t *fact.Fact) bool { return t.Kind == fact.TransferStarted && t.Peer == f.Peer }) {
		return false // the leader had asked for it
	}
	isFromLeader := slices.Contains([]string{"MsgApp", "MsgHeartbeat", "MsgSnap"}, f.Text)
	if isFromLeader || f.Text == "MsgVote" && an.PreVote {
		return false // the sender had been elected already, or had the backing of a majority or of the leader
	}
	g.Cause, g.From, g.Disruptor, g.Evidence = CauseHigherTerm, f.At, an.ByID[f.Peer], []*fact.Fact{f}
	return !detectStall(an, g, f.At) // the higher term may only be a consequence of a stall
}

// StallMax is the longest disk write or process pause that the analysis looks for.
const StallMax = record.Hour

// detectStall looks for a slow disk write or a process pause on the leader that was in progress when its
// peers lost it. etcd logs both only when they end, so the start is the line's time minus the duration.
func detectStall(an *Cluster, g *LeaderGap, noticed record.Time) bool {
	for _, f := range FactsBetween(g.Before.Leader.Facts, noticed-an.ElectionTimeout, noticed+StallMax) {
		took := f.Took
		if f.Kind == fact.LateHeartbeat {
			took += an.heartbeatInterval() // etcd reports only the delay beyond two heartbeat intervals, so add one interval
		}
		if f.Took < an.StallMin() || f.At-took > noticed {
			continue
		}
		switch {
		case f.Kind == fact.SlowDisk:
			g.Cause = CauseDisk
		case f.Kind == fact.LateHeartbeat && g.Cause != CauseDisk:
			g.Cause = CausePause
		default:
			continue
		}
		g.From, g.Stall, g.Disruptor = f.At-took, took, nil
		g.Evidence = []*fact.Fact{f}
		if g.Cause == CauseDisk {
			return true
		}
	}
	return g.Cause == CausePause
}

func detectUnreachable(an *Cluster, g *LeaderGap, noticed record.Time) bool {
	for _, f := range FactsBetween(g.Before.Leader.peerReports, noticed-an.GracePeriod()/2, g.To+an.GracePeriod()) {
		cutOff := func(l *LeaderlessPeriod) bool {
			return l.Member.ID == f.Member && l.wasOutOfContact(an.ElectionTimeout)
		}
		if f.Fault == fact.FaultTimeout && !slices.ContainsFunc(leaderlessStartingIn(an, g.Before.From, g.To), cutOff) && blamesPeer(an, f) {
			g.Cause, g.Evidence = CauseUnreachable, []*fact.Fact{f}
			return true
		}
	}
	return false
}

// blamesPeer reports whether a timeout suggests a problem with the peer, rather than with the member that logged it. It
// doesn't if a new connection works at once, or if the connections to all other peers timed out too.
func blamesPeer(an *Cluster, f *fact.Fact) bool {
	m := an.ByID[f.Member]
	if m == nil {
		return !an.IsMixed() // The writer may be the one that was away.
	}
	if slices.ContainsFunc(FactsBetween(m.Facts, f.At, f.At+reconnectMax), func(o *fact.Fact) bool { return o.Peer == f.Peer && o.Kind == fact.PeerActive }) {
		return false
	}
	near, peers := FactsBetween(m.Facts, f.At-an.ElectionTimeout, f.At+an.ElectionTimeout), 0
	for _, id := range an.MembershipAt(f.At).Voters {
		if id == m.ID || id == f.Peer {
			continue
		}
		if peers++; !slices.ContainsFunc(near, func(o *fact.Fact) bool { return o.Peer == id && isTimeout(o) }) {
			return true
		}
	}
	return peers == 0
}
