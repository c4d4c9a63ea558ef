package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
)

var gapIDs = [...]string{
	CauseUnknown: IDLeaderLost, CauseStopped: IDLeaderStopped, CauseNoQuorum: IDNoMajority, CauseHigherTerm: idLeaderUnseated,
	CauseDisk: IDSlowDisk, CausePause: IDLeaderFrozen, CauseUnreachable: idLeaderUnreachable,
}

// addLostLeaders adds a finding with the worst *LeaderGap: the one that goes on, or else the longest. The findings for the other causes
// of such periods only add their ids.
func (d *Diagnosis) addLostLeaders() {
	failures := d.Failures()
	if len(failures) == 0 {
		return
	}
	g := cmp.Or(d.OpenGap(), slices.MaxFunc(failures, func(a, b *LeaderGap) int { return cmp.Compare(a.Length(), b.Length()) }))
	found := &Finding{ID: gapIDs[g.Cause], Rank: cause.LostLeader, At: g.From, Vague: g.Cause == CauseUnknown, Details: g}
	if g.Cause == CauseNoQuorum {
		found.Rank = cause.NoMajority
	}
	found.follows = d.isAccountedFor(g, len(failures) > 1)
	d.addFinding(found)
	ids := []string{found.ID}
	for _, other := range failures {
		if id := gapIDs[other.Cause]; !slices.Contains(ids, id) {
			ids = append(ids, id)
			d.addFinding(&Finding{ID: id, Rank: cause.LostLeader, Over: true, follows: true})
		}
	}
}

// isAccountedFor reports whether an earlier finding is the reason for a gap.
func (d *Diagnosis) isAccountedFor(g *LeaderGap, isRepeated bool) bool {
	switch {
	case g.Cause == CauseStopped:
		stop := g.Absences[0]
		keepsFailing := d.CannotRun(g.Before.Leader) && (g.After == nil || stop.Failed() || isRepeated)
		isRestart := g.After != nil && stop.Ending == EndSignal
		return keepsFailing || isRestart && d.Has(func(f *Finding) bool { return f.Rank <= cause.Blocking })
	case d.FollowsAddition(g):
		return true
	case g.After == nil && len(g.Decisive) == 0 && slices.Contains([]GapCause{CauseNoQuorum, CauseUnknown, CauseUnreachable}, g.Cause):
		return d.Has(func(f *Finding) bool { return f.ID == IDNoMajority })
	}
	return false
}

// FollowsAddition reports whether a gap began because a new voter cost the majority.
func (d *Diagnosis) FollowsAddition(g *LeaderGap) bool {
	return d.addition != nil && g == d.GapAt(d.addition.Loss.At)
}

// Downtime has the details of a finding about members that stopped or could not be reached.
type Downtime struct {
	Worst      *Absence // one that goes on, or else the longest
	Count      int
	KeptLeader bool // the logs show that the cluster did not lose its leader over it
}

// addAbsences adds a finding with a *downtime for the absences that are neither planned nor a part of another finding.
func (d *Diagnosis) addAbsences() {
	found := &Finding{ID: IDMemberDown, Rank: cause.Degraded, Over: len(d.MissingMembers()) == 0}
	absences := d.untoldAbsences()
	if len(absences) == 0 {
		if found.follows = true; !found.Over {
			d.addFinding(found)
		}
		return
	}
	worst := absences[0]
	for _, a := range absences {
		if worst.Returned && (!a.Returned || a.To-a.From > worst.To-worst.From) {
			worst = a
		}
	}
	for _, f := range d.Findings {
		if g, isGap := f.Details.(*LeaderGap); isGap && g.After != nil && !worst.Returned {
			f.Over = true // A member that is down now matters more.
		}
	}
	r := d.WorkingLeadership()
	ledThroughout := r != nil && r.Leader.HasLog && r.From < worst.From
	found.Details = &Downtime{Worst: worst, Count: len(absences), KeptLeader: ledThroughout && len(d.Failures()) == 0}
	d.addFinding(found)
}

// untoldAbsences returns the absences that are not planned, and that no gap or finding accounts for.
func (d *Diagnosis) untoldAbsences() []*Absence {
	told, cutOff := map[*Absence]bool{}, map[*Member]bool{}
	for _, g := range d.Gaps {
		for _, a := range g.Absences {
			told[a] = true
		}
		cutOff[g.Disruptor], cutOff[g.Before.Leader] = true, true
	}
	for _, f := range d.Findings {
		lost, _ := f.Details.(LostMajority)
		for _, a := range lost {
			told[a] = true
		}
	}
	explained := map[*Member]bool{}
	for _, m := range d.Members {
		explained[m] = d.IsStopExplained(m) || d.addition != nil && d.addition.Added.Peer == m.ID
	}
	return slices.DeleteFunc(slices.Clone(d.Absences), func(a *Absence) bool {
		isTold := told[a] || a.TimedOut() && cutOff[a.Member] || explained[a.Member]
		return isTold || d.IsPlanned(a) || d.OwnClusterStartDuring(a) != nil
	})
}

// addIsolation adds a finding with the longest *LeaderlessPeriod of one member while the others may have had a leader.
func (d *Diagnosis) addIsolation() {
	var worst *LeaderlessPeriod
	longest := d.ElectionTimeout
	for _, l := range d.Leaderless {
		if length := d.IsolationEnd(l) - l.From; length > longest {
			worst, longest = l, length
		}
	}
	if worst == nil {
		return
	}
	m := worst.Member
	found := &Finding{ID: idMemberCutOff, Rank: cause.Degraded, At: worst.From, Over: worst.FoundLine != nil, Members: []*Member{m}, Details: worst}
	causesGap := slices.ContainsFunc(d.gapsFrom(worst.From), func(g *LeaderGap) bool { return g.Disruptor == m || g.Before.Leader == m })
	campaigns := !found.Over && slices.ContainsFunc(d.Campaigns, func(c *Campaign) bool { return c.Member == m && !c.Ended })
	found.follows = causesGap || campaigns
	neverFoundLeader := found.follows && !found.Over || found.Over && worst.FoundLine.Kind == fact.Started
	if !neverFoundLeader || d.LeaderStayed(d.LeaderAt(worst.From), worst) { // Otherwise the others may as well have stopped.
		d.addFinding(found)
	}
}

// addPauses adds a finding for the members that probably froze, unless that is why the cluster lost its leader.
func (d *Diagnosis) addPauses() {
	lines := slices.DeleteFunc(slices.Clone(d.pauses), func(f *fact.Fact) bool {
		g := d.gapsFrom(f.At)
		return len(g) > 0 && g[0].Before.Leader.ID == f.Member && (g[0].Cause == CausePause || g[0].Cause == CauseDisk)
	})
	if len(lines) > 0 {
		d.addFinding(&Finding{ID: IDMemberFrozen, Rank: cause.Degraded, Over: true, At: lines[0].At, Lines: lines})
	}
}

// addFailedRequests adds a finding if requests of clients failed.
func (d *Diagnosis) addFailedRequests() {
	if len(d.Outages) > 0 {
		d.addFinding(&Finding{ID: IDRequestsFailed, Rank: cause.Symptom, At: d.Outages[0].From})
	}
}
