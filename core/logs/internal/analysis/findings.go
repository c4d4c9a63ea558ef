package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// The ids of the findings that are inferred from many lines. They never change; docs/causes.md lists them.
const (
	IDFatalError        = "fatal-error"
	idRestartLoop       = "restart-loop"
	IDAddedMember       = "added-member-missing"
	IDNoMajority        = "no-majority"
	IDLeaderStopped     = "leader-stopped"
	IDSlowDisk          = cause.SlowDisk
	IDLeaderFrozen      = "leader-frozen"
	idLeaderUnseated    = "leader-unseated"
	idLeaderUnreachable = "leader-unreachable"
	IDLeaderLost        = "leader-lost"
	IDMemberDown        = "member-down"
	IDMemberFrozen      = "member-frozen"
	IDForcedRestart     = "forced-new-cluster"
	IDSeparateClusters  = "separate-clusters"
	IDRestored          = "restored-from-snapshot"
	IDPartlyRestored    = "partly-restored"
	IDRolledBack        = "member-rolled-back"
	IDNewCluster        = "new-cluster"
	idMemberCutOff      = "member-cut-off"
	IDTermsSkipped      = "terms-skipped"
	IDRequestsFailed    = "requests-failed"
)

// Finding is a trouble: a row of the table of causes, or one that takes many lines to see.
type Finding struct {
	ID            string
	Rank          cause.Rank
	Over          bool         // the logs show that it has ended
	Vague         bool         // the logs do not show its reason, so any other trouble may be that
	isConsequence bool         // another finding accounts for it
	Main          bool         // the summary names it, and the advice deals with it
	At            record.Time  // when it began
	Members       []*Member    // those whose trouble it is, as far as the lines name them
	Row           *cause.Row   // nil if it is inferred
	Lines         []*fact.Fact // those that show it, sorted by time

	// Details has what else is known: a *KnownCause if there is a row, and otherwise the type that the function that adds the
	// finding names, if any.
	Details any
}

// mainFindingsMax limits the findings that the summary names and gives advice on. The others are only incidents.
const mainFindingsMax = 3

// diagnose finds the troubles of a cluster and ranks them. Each step sees the findings of the earlier ones, which may account for
// its own.
func diagnose(an *Cluster) {
	addKnownCauses(an)
	settleRefusedChanges(an)
	addFullDatabases(an)
	addSplit(an)
	addOrigin(an)
	addFatalErrors(an)
	addQuorumBreakingAddition(an)
	addCampaigns(an)
	addRestartLoops(an)
	addPauses(an)
	addLostLeaders(an)
	addForcedRestart(an)
	addAbsences(an)
	addIsolation(an)
	addFailedRequests(an)
	addIgnoredCandidates(an)
	addSkippedTerms(an)
	addRollback(an)
	demoteOneLineFindings(an)
	rankFindings(an)
}

func addFinding(an *Cluster, f *Finding) { an.Findings = append(an.Findings, f) }

// demoteOneLineFindings makes a symptom of each lesser trouble that only one line shows, if all members work again after a greater one.
func demoteOneLineFindings(an *Cluster) {
	isRepaired := func(f *Finding) bool { return f.Over && f.Rank <= cause.NoMajority }
	if !slices.ContainsFunc(an.Findings, isRepaired) || !allMembersWork(an) {
		return
	}
	for _, f := range an.Findings {
		isStray := f.Row != nil && f.Rank == cause.Degraded && len(f.Lines) == 1
		if isStray && (!f.Over || f.Row.Peers == cause.Silent) { // An earlier slow write or the like may have been the reason.
			f.Rank = cause.Symptom
		}
	}
}

// rankFindings puts the most important findings first, and chooses the main ones.
func rankFindings(an *Cluster) {
	slices.SortStableFunc(an.Findings, func(a, b *Finding) int { return cmp.Compare(a.sortKey(), b.sortKey()) })
	var main []*Finding
	for _, f := range an.Findings {
		f.isConsequence = f.isConsequence || slices.ContainsFunc(main, f.followsFrom)
		if f.Main = !f.isConsequence && len(main) < mainFindingsMax; f.Main {
			main = append(main, f)
		}
	}
	for _, f := range slices.Concat(main, an.Findings) {
		if !slices.Contains(an.Causes, f.ID) {
			an.Causes = append(an.Causes, f.ID)
		}
	}
}

// sortKey orders findings by rank. One that has ended, or whose reason is unknown, comes after all troubles of the cluster that go on.
func (f *Finding) sortKey() int {
	if (f.Over || f.Vague) && f.Rank <= cause.Degraded {
		return 2*int(cause.Degraded) + 1
	}
	if f.Rank == cause.Fatal && f.Row != nil && f.Row.Rank == cause.Symptom { // It shows that a process ended, and another may say why.
		return 2*int(f.Rank) + 1
	}
	return 2 * int(f.Rank)
}

// followsFrom reports whether a finding adds nothing to a more important one.
func (f *Finding) followsFrom(higher *Finding) bool {
	switch {
	case f.ID == higher.ID:
		return true
	case higher.Over && !f.Over:
		return false
	case f.Rank == cause.Symptom || f.Row != nil && f.Row.Rank == cause.Symptom && higher.Rank == cause.Fatal:
		return higher.Rank < cause.Client
	case f.ID == cause.SlowRequests && higher.ID == IDNoMajority:
		return true
	case f.Row != nil && f.Row.Topic == cause.Load:
		return higher.ID == IDSlowDisk || higher.ID == IDLeaderFrozen
	case f.Row != nil && f.Row.Peers == cause.Silent:
		return higher.Row == nil || higher.Rank == cause.Fatal || higher.Row.Peers == cause.Obstructed
	}
	return false
}

// explainsExit reports whether a finding says why a member's process ends.
func (f *Finding) explainsExit(m *Member) bool {
	return (f.Rank == cause.Fatal || f.ID == idRestartLoop) && slices.Contains(f.Members, m)
}

// IsObstacle reports whether a finding names something that keeps members from talking to each other.
func (f *Finding) IsObstacle() bool { return f.Row != nil && f.Row.Peers == cause.Obstructed }

// IsCampaign reports whether a finding is about a member that gets no majority.
func (f *Finding) IsCampaign() bool { return f.ID == IDNoMajority && len(f.Members) > 0 }

// Current returns the first finding that goes on when the logs end and that fits, or nil.
func (an *Cluster) Current(fits func(*Finding) bool) *Finding {
	return First(an.Findings, func(f *Finding) bool { return !f.Over && fits(f) })
}

// Has reports whether a finding that fits goes on when the logs end.
func (an *Cluster) Has(fits func(*Finding) bool) bool { return an.Current(fits) != nil }

// LacksMajority reports whether the logs show that the members that run at their end are too few.
func (an *Cluster) LacksMajority() bool {
	return an.Has((*Finding).IsCampaign) || len(an.Members) > 1 && an.SpareVotersAt(an.End) < 0
}

// CannotRun reports whether a finding says why a member does not keep running when the logs end.
func (an *Cluster) CannotRun(m *Member) bool {
	return an.Has(func(f *Finding) bool { return f.explainsExit(m) })
}

// IsStopExplained reports whether a finding says why a member's process ended, even if it runs again.
func (an *Cluster) IsStopExplained(m *Member) bool {
	return slices.ContainsFunc(an.Findings, func(f *Finding) bool { return f.explainsExit(m) })
}

// WorkingLeadership returns the leadership that lasts until the logs end, unless a finding casts doubt on it.
func (an *Cluster) WorkingLeadership() *Leadership {
	r := an.Final
	if r == nil || r.Ended != nil || an.CannotRun(r.Leader) || an.Has((*Finding).IsCampaign) {
		return nil
	}
	return r
}
