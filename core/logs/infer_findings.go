package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// The ids of the findings that are inferred from many lines. They never change; docs/logs.md lists them.
const (
	idFatalError        = "fatal-error"
	idRestartLoop       = "restart-loop"
	idAddedMember       = "added-member-missing"
	idNoMajority        = "no-majority"
	idLeaderStopped     = "leader-stopped"
	idSlowDisk          = cause.SlowDisk
	idLeaderFrozen      = "leader-frozen"
	idLeaderUnseated    = "leader-unseated"
	idLeaderUnreachable = "leader-unreachable"
	idLeaderLost        = "leader-lost"
	idMemberDown        = "member-down"
	idMemberFrozen      = "member-frozen"
	idForcedRestart     = "forced-new-cluster"
	idSeparateClusters  = "separate-clusters"
	idMemberCutOff      = "member-cut-off"
	idTermsSkipped      = "terms-skipped"
	idRequestsFailed    = "requests-failed"
)

// diagnosis is a cluster with its troubles.
type diagnosis struct {
	*analysis

	findings []*finding // the most important first
	causes   []string   // their ids, with those of the main findings first
}

// finding is a trouble: a row of the table of causes, or one that takes many lines to see.
type finding struct {
	id      string
	rank    cause.Rank
	over    bool         // the logs show that it has ended
	vague   bool         // the logs do not show its reason, so any other trouble may be that
	follows bool         // another finding accounts for it
	main    bool         // the summary names it, and the advice deals with it
	at      record.Time  // when it began
	members []*member    // those whose trouble it is, as far as the lines name them
	row     *cause.Row   // nil if it is inferred
	lines   []*fact.Fact // those that show it, sorted by time

	// details has what else is known: a *knownCause if there is a row, and otherwise the type that the function that adds the
	// finding names, if any.
	details any
}

// mainFindingsMax limits the findings that the summary names and gives advice on. The others are only incidents.
const mainFindingsMax = 3

// diagnose finds the troubles of a cluster and ranks them. Each step sees the findings of the earlier ones, which may account for
// its own.
func diagnose(an *analysis) *diagnosis {
	d := &diagnosis{analysis: an}
	d.addKnownCauses()
	d.settleRefusedChanges()
	d.addFullDatabases()
	d.addSeparateClusters()
	d.addFatalErrors()
	d.addCostlyAddition()
	d.addCampaigns()
	d.addRestartLoops()
	d.addPauses()
	d.addLostLeaders()
	d.addForcedRestart()
	d.addAbsences()
	d.addIsolation()
	d.addFailedRequests()
	d.addIgnoredCandidates()
	d.addSkippedTerms()
	d.rankFindings()
	return d
}

func (d *diagnosis) addFinding(f *finding) { d.findings = append(d.findings, f) }

// rankFindings puts the most important findings first, and chooses the main ones.
func (d *diagnosis) rankFindings() {
	slices.SortStableFunc(d.findings, func(a, b *finding) int { return cmp.Compare(a.weight(), b.weight()) })
	var main []*finding
	for _, f := range d.findings {
		f.follows = f.follows || slices.ContainsFunc(main, f.followsFrom)
		if f.main = !f.follows && len(main) < mainFindingsMax; f.main {
			main = append(main, f)
		}
	}
	for _, f := range slices.Concat(main, d.findings) {
		if !slices.Contains(d.causes, f.id) {
			d.causes = append(d.causes, f.id)
		}
	}
}

// weight orders findings by rank. One that has ended, or whose reason is unknown, comes after all troubles of the cluster that go on.
func (f *finding) weight() int {
	if (f.over || f.vague) && f.rank <= cause.Degraded {
		return 2*int(cause.Degraded) + 1
	}
	return 2 * int(f.rank)
}

// followsFrom reports whether a finding adds nothing to a more important one.
func (f *finding) followsFrom(higher *finding) bool {
	switch {
	case f.id == higher.id:
		return true
	case higher.over && !f.over:
		return false
	case f.rank == cause.Symptom || f.row != nil && f.row.Rank == cause.Symptom && higher.rank == cause.Fatal:
		return higher.rank < cause.Client
	case f.id == cause.SlowRequests && higher.id == idNoMajority:
		return true
	case f.row != nil && f.row.Topic == cause.Load:
		return higher.id == idSlowDisk || higher.id == idLeaderFrozen
	case f.row != nil && f.row.Peers == cause.Silent:
		return higher.row == nil || higher.rank == cause.Fatal || higher.row.Peers == cause.Obstructed
	}
	return false
}

// explainsEnd reports whether a finding says why a member's process ends.
func (f *finding) explainsEnd(m *member) bool {
	return (f.rank == cause.Fatal || f.id == idRestartLoop) && slices.Contains(f.members, m)
}

// isObstacle reports whether a finding names something that keeps members from talking to each other.
func (f *finding) isObstacle() bool { return f.row != nil && f.row.Peers == cause.Obstructed }

// isCampaign reports whether a finding is about a member that gets no majority.
func (f *finding) isCampaign() bool { return f.id == idNoMajority && len(f.members) > 0 }

// current returns the first finding that goes on when the logs end and that fits, or nil.
func (d *diagnosis) current(fits func(*finding) bool) *finding {
	if i := slices.IndexFunc(d.findings, func(f *finding) bool { return !f.over && fits(f) }); i >= 0 {
		return d.findings[i]
	}
	return nil
}

// has reports whether a finding that fits goes on when the logs end.
func (d *diagnosis) has(fits func(*finding) bool) bool { return d.current(fits) != nil }

// cannotRun reports whether a finding says why a member does not keep running when the logs end.
func (d *diagnosis) cannotRun(m *member) bool {
	return d.has(func(f *finding) bool { return f.explainsEnd(m) })
}

// isStopExplained reports whether a finding says why a member's process ended, even if it runs again.
func (d *diagnosis) isStopExplained(m *member) bool {
	return slices.ContainsFunc(d.findings, func(f *finding) bool { return f.explainsEnd(m) })
}

// workingLeadership returns the leadership that lasts until the logs end, unless a finding casts doubt on it.
func (d *diagnosis) workingLeadership() *leadership {
	r := d.final
	if r == nil || r.ended != nil || d.cannotRun(r.leader) || d.has((*finding).isCampaign) {
		return nil
	}
	return r
}
