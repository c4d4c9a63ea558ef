package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
)

var gapIDs = [...]string{
	causeUnknown: idLeaderLost, causeStopped: idLeaderStopped, causeNoQuorum: idNoMajority, causeHigherTerm: idLeaderUnseated,
	causeDisk: idSlowDisk, causePause: idLeaderFrozen, causeUnreachable: idLeaderUnreachable,
}

// addLostLeaders adds a finding with the worst *leaderGap: the one that goes on, or else the longest. The findings for the other causes
// of such periods only add their ids.
func (d *diagnosis) addLostLeaders() {
	failures := d.failures()
	if len(failures) == 0 {
		return
	}
	g := cmp.Or(d.openGap(), slices.MaxFunc(failures, func(a, b *leaderGap) int { return cmp.Compare(a.length(), b.length()) }))
	found := &finding{id: gapIDs[g.cause], rank: cause.LostLeader, at: g.from, vague: g.cause == causeUnknown, details: g}
	if g.cause == causeNoQuorum {
		found.rank = cause.NoMajority
	}
	found.follows = d.isAccountedFor(g, len(failures) > 1)
	d.addFinding(found)
	ids := []string{found.id}
	for _, other := range failures {
		if id := gapIDs[other.cause]; !slices.Contains(ids, id) {
			ids = append(ids, id)
			d.addFinding(&finding{id: id, rank: cause.LostLeader, over: true, follows: true})
		}
	}
}

// isAccountedFor reports whether an earlier finding is the reason for a gap.
func (d *diagnosis) isAccountedFor(g *leaderGap, isRepeated bool) bool {
	switch {
	case g.cause == causeStopped:
		stop := g.absences[0]
		keepsFailing := d.cannotRun(g.before.leader) && (g.after == nil || stop.failed() || isRepeated)
		isRestart := g.after != nil && stop.ending == endSignal
		return keepsFailing || isRestart && d.has(func(f *finding) bool { return f.rank <= cause.Blocking })
	case d.followsAddition(g):
		return true
	case g.after == nil && len(g.decisive) == 0 && slices.Contains([]gapCause{causeNoQuorum, causeUnknown, causeUnreachable}, g.cause):
		return d.has(func(f *finding) bool { return f.id == idNoMajority })
	}
	return false
}

// followsAddition reports whether a gap began because a new voter cost the majority.
func (d *diagnosis) followsAddition(g *leaderGap) bool {
	return d.addition != nil && g == d.gapAt(d.addition.loss.At)
}

// downtime has the details of a finding about members that stopped or could not be reached.
type downtime struct {
	worst      *absence // one that goes on, or else the longest
	count      int
	keptLeader bool // the logs show that the cluster did not lose its leader over it
}

// addAbsences adds a finding with a *downtime for the absences that are neither planned nor a part of another finding.
func (d *diagnosis) addAbsences() {
	found := &finding{id: idMemberDown, rank: cause.Degraded, over: len(d.missingMembers()) == 0}
	absences := d.untoldAbsences()
	if len(absences) == 0 {
		if found.follows = true; !found.over {
			d.addFinding(found)
		}
		return
	}
	worst := absences[0]
	for _, a := range absences {
		if worst.returned && (!a.returned || a.to-a.from > worst.to-worst.from) {
			worst = a
		}
	}
	r := d.workingLeadership()
	ledThroughout := r != nil && r.leader.hasLog && r.from < worst.from
	found.details = &downtime{worst: worst, count: len(absences), keptLeader: ledThroughout && len(d.failures()) == 0}
	d.addFinding(found)
}

// untoldAbsences returns the absences that are not planned, and that no gap or finding accounts for.
func (d *diagnosis) untoldAbsences() []*absence {
	told, cutOff := map[*absence]bool{}, map[*member]bool{}
	for _, g := range d.gaps {
		for _, a := range g.absences {
			told[a] = true
		}
		cutOff[g.disruptor], cutOff[g.before.leader] = true, true
	}
	for _, f := range d.findings {
		lost, _ := f.details.(lostMajority)
		for _, a := range lost {
			told[a] = true
		}
	}
	explained := map[*member]bool{}
	for _, m := range d.members {
		explained[m] = d.isStopExplained(m) || d.addition != nil && d.addition.added.Peer == m.id
	}
	return slices.DeleteFunc(slices.Clone(d.absences), func(a *absence) bool {
		isTold := told[a] || a.timedOut() && cutOff[a.member] || explained[a.member]
		return isTold || d.isPlanned(a) || d.ownClusterStartDuring(a) != nil
	})
}

// addIsolation adds a finding with the longest *leaderlessPeriod of one member while the others may have had a leader.
func (d *diagnosis) addIsolation() {
	var worst *leaderlessPeriod
	longest := d.electionTimeout
	for _, l := range d.leaderless {
		if length := d.isolationEnd(l) - l.from; length > longest {
			worst, longest = l, length
		}
	}
	if worst == nil {
		return
	}
	m := worst.member
	found := &finding{id: idMemberCutOff, rank: cause.Degraded, at: worst.from, over: worst.foundLine != nil, members: []*member{m}, details: worst}
	causesGap := slices.ContainsFunc(d.gapsFrom(worst.from), func(g *leaderGap) bool { return g.disruptor == m || g.before.leader == m })
	campaigns := !found.over && slices.ContainsFunc(d.campaigns, func(c *campaign) bool { return c.member == m && !c.ended })
	found.follows = causesGap || campaigns
	neverFoundLeader := found.follows && !found.over || found.over && worst.foundLine.Kind == fact.Started
	if !neverFoundLeader || d.leaderStayed(d.leaderAt(worst.from), worst) { // Otherwise the others may as well have stopped.
		d.addFinding(found)
	}
}

// addPauses adds a finding for the members that probably froze, unless that is why the cluster lost its leader.
func (d *diagnosis) addPauses() {
	lines := slices.DeleteFunc(slices.Clone(d.pauses), func(f *fact.Fact) bool {
		g := d.gapsFrom(f.At)
		return len(g) > 0 && g[0].before.leader.id == f.Member && (g[0].cause == causePause || g[0].cause == causeDisk)
	})
	if len(lines) > 0 {
		d.addFinding(&finding{id: idMemberFrozen, rank: cause.Degraded, over: true, at: lines[0].At, lines: lines})
	}
}

// addFailedRequests adds a finding if requests of clients failed.
func (d *diagnosis) addFailedRequests() {
	if len(d.outages) > 0 {
		d.addFinding(&finding{id: idRequestsFailed, rank: cause.Symptom, at: d.outages[0].from})
	}
}
