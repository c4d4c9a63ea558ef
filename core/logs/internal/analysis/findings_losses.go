package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

var gapIDs = [...]string{
	CauseUnknown: IDLeaderLost, CauseStopped: IDLeaderStopped, CauseNoQuorum: IDNoMajority, CauseHigherTerm: idLeaderUnseated,
	CauseDisk: IDSlowDisk, CausePause: IDLeaderFrozen, CauseUnreachable: idLeaderUnreachable,
}

// addLostLeaders adds a finding with the worst *LeaderGap: the ongoing one, or else the longest. If other gaps had
// different causes, it adds a finding without details for each cause, so that its id appears in Cluster.Causes.
func addLostLeaders(an *Cluster) {
	failures := an.UnplannedGaps()
	if len(failures) == 0 {
		return
	}
	g := cmp.Or(an.OpenGap(), slices.MaxFunc(failures, func(a, b *LeaderGap) int { return cmp.Compare(a.Length(), b.Length()) }))
	found := &Finding{ID: gapIDs[g.Cause], Rank: cause.LostLeader, At: g.From, Vague: g.Cause == CauseUnknown, Details: g}
	if g.Cause == CauseNoQuorum {
		found.Rank = cause.NoMajority
	}
	found.isConsequence = isAccountedFor(an, g, len(failures) > 1)
	addFinding(an, found)
	ids := []string{found.ID}
	for _, other := range failures {
		if id := gapIDs[other.Cause]; !slices.Contains(ids, id) {
			ids = append(ids, id)
			addFinding(an, &Finding{ID: id, Rank: cause.LostLeader, Over: true, isConsequence: true})
		}
	}
}

// isAccountedFor reports whether an earlier finding is the reason for a gap.
func isAccountedFor(an *Cluster, g *LeaderGap, isRepeated bool) bool {
	switch {
	case g.Cause == CauseStopped:
		stop := g.Absences[0]
		keepsFailing := an.CannotRun(g.Before.Leader) && (g.After == nil || stop.Failed() || isRepeated)
		isRestart := g.After != nil && stop.Ending == EndSignal
		return keepsFailing || isRestart && an.HasOngoing(func(f *Finding) bool { return f.Rank <= cause.Blocking })
	case an.FollowsAddition(g):
		return true
	case g.After == nil && len(g.Decisive) == 0 && slices.Contains([]GapCause{CauseNoQuorum, CauseUnknown, CauseUnreachable}, g.Cause):
		return an.HasOngoing(func(f *Finding) bool { return f.ID == IDNoMajority })
	}
	return false
}

// FollowsAddition reports whether a gap began because a new voter cost the majority.
func (an *Cluster) FollowsAddition(g *LeaderGap) bool {
	return an.addition != nil && g == an.GapAt(an.addition.Loss.At)
}

// Downtime has the details of a finding about members that stopped or could not be reached.
type Downtime struct {
	Worst *Absence // an ongoing absence, or else the longest
	Count int
}

// addAbsences adds a finding with a *Downtime for the absences that are neither planned nor a part of another finding.
func addAbsences(an *Cluster) {
	found := &Finding{ID: IDMemberDown, Rank: cause.Degraded, Over: len(an.MissingMembers()) == 0}
	absences := unexplainedAbsences(an)
	if len(absences) == 0 {
		if found.isConsequence = true; !found.Over {
			addFinding(an, found)
		}
		return
	}
	longest := slices.MaxFunc(absences, func(a, b *Absence) int { return cmp.Compare(a.To-a.From, b.To-b.From) })
	worst := cmp.Or(First(absences, func(a *Absence) bool { return !a.Returned }), longest)
	for _, f := range an.Findings {
		if g, isGap := f.Details.(*LeaderGap); isGap && g.After != nil && !worst.Returned {
			f.Over = true // A member that is down now matters more.
		}
	}
	found.Details = &Downtime{Worst: worst, Count: len(absences)}
	addFinding(an, found)
}

// unexplainedAbsences returns the absences that are not planned, and that no gap or finding accounts for.
func unexplainedAbsences(an *Cluster) []*Absence {
	covered, cutOff := map[*Absence]bool{}, map[*Member]bool{}
	for _, g := range an.Gaps {
		for _, a := range g.Absences {
			covered[a] = true
		}
		cutOff[g.Disruptor], cutOff[g.Before.Leader] = true, true
	}
	for _, f := range an.Findings {
		lost, _ := f.Details.(LostMajority)
		for _, a := range lost {
			covered[a] = true
		}
	}
	explained := map[*Member]bool{}
	for _, m := range an.Members {
		explained[m] = an.IsStopExplained(m) || an.addition != nil && an.addition.Added.Peer == m.ID
	}
	return slices.DeleteFunc(slices.Clone(an.Absences), func(a *Absence) bool {
		isCovered := covered[a] || a.TimedOut() && cutOff[a.Member] || explained[a.Member]
		return isCovered || an.IsPlanned(a) || an.OwnClusterStartDuring(a) != nil
	})
}

// addIsolation adds a finding with the longest *LeaderlessPeriod in which a member was isolated.
func addIsolation(an *Cluster) {
	isolations := Filter(an.Leaderless, an.IsIsolation)
	if len(isolations) == 0 {
		return
	}
	length := func(l *LeaderlessPeriod) record.Time { return an.IsolationEnd(l) - l.From }
	worst := slices.MaxFunc(isolations, func(a, b *LeaderlessPeriod) int { return cmp.Compare(length(a), length(b)) })
	m := worst.Member
	found := &Finding{ID: idMemberCutOff, Rank: cause.Degraded, At: worst.From, Over: worst.FoundLine != nil, Members: []*Member{m}, Details: worst}
	causesGap := slices.ContainsFunc(gapsFrom(an, worst.From), func(g *LeaderGap) bool { return g.Disruptor == m || g.Before.Leader == m })
	campaigns := !found.Over && slices.ContainsFunc(an.Campaigns, func(c *Campaign) bool { return c.Member == m && !c.Ended })
	found.isConsequence = causesGap || campaigns
	neverFoundLeader := found.isConsequence && !found.Over || found.Over && worst.FoundLine.Kind == fact.Started
	// If the member never found a leader again, its peers may simply have stopped. Require evidence that the leader
	// stayed.
	if !neverFoundLeader || an.LeaderStayed(an.LeaderAt(worst.From), worst) {
		addFinding(an, found)
	}
}

// addPauses adds a finding for the members that probably froze, unless that is why the cluster lost its leader.
func addPauses(an *Cluster) {
	lines := slices.DeleteFunc(slices.Clone(an.pauses), func(f *fact.Fact) bool {
		g := gapsFrom(an, f.At)
		return len(g) > 0 && g[0].Before.Leader.ID == f.Member && (g[0].Cause == CausePause || g[0].Cause == CauseDisk)
	})
	if len(lines) > 0 {
		addFinding(an, &Finding{ID: IDMemberFrozen, Rank: cause.Degraded, Over: true, At: lines[0].At, Lines: lines})
	}
}

// addFailedRequests adds a finding if requests of clients failed.
func addFailedRequests(an *Cluster) {
	if len(an.Outages) > 0 {
		addFinding(an, &Finding{ID: IDRequestsFailed, Rank: cause.Symptom, At: an.Outages[0].From})
	}
}
