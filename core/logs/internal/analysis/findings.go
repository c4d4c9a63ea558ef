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
	IDDefragmentation   = "defragmentation"
)

// Finding is a diagnosed problem: either a known cause that some lines match, or a problem that is inferred from many
// lines.
type Finding struct {
	ID            string
	Rank          cause.Rank
	Over          bool         // the logs show that it has ended
	Vague         bool         // its cause is unknown, and may be any of the other findings
	isConsequence bool         // another finding explains it
	Main          bool         // the report's summary names it, and the advice deals with it
	At            record.Time  // when it began
	Members       []*Member    // the affected members, as far as the lines name them
	Row           *cause.Row   // the known cause; nil if the finding is inferred
	Lines         []*fact.Fact // the evidence, sorted by time

	// Details is a *KnownCause if Row is set. Otherwise it may be nil, or has the type given in the comment of the
	// function that adds the finding, such as *Rollback for addRollback.
	Details any
}

// mainFindingsMax limits the main findings, which the report explains in its summary and gives advice on. Most of the
// others appear only in its list of incidents.
const mainFindingsMax = 3

// diagnose finds the problems of a cluster and ranks them. The order of the steps matters: a step checks whether an
// earlier finding already explains what it has found.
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
	addDefragmentation(an)
	addIgnoredCandidates(an)
	addSkippedTerms(an)
	addRollback(an)
	demoteOneLineFindings(an)
	rankFindings(an)
}

func addFinding(an *Cluster, f *Finding) { an.Findings = append(an.Findings, f) }

// demoteOneLineFindings lowers known causes from Degraded to Symptom if only one line shows them, and the cluster has
// fully recovered from a more serious problem.
func demoteOneLineFindings(an *Cluster) {
	isRepaired := func(f *Finding) bool { return f.Over && f.Rank <= cause.NoMajority }
	if !slices.ContainsFunc(an.Findings, isRepaired) || !allMembersWork(an) {
		return
	}
	for _, f := range an.Findings {
		isStray := f.Row != nil && f.Rank == cause.Degraded && len(f.Lines) == 1
		// A problem that is over, such as a slow write, keeps its rank, because it may have caused the more serious
		// one. A finding about unreachable peers is demoted in any case.
		if isStray && (!f.Over || f.Row.Peers == cause.Silent) {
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

// sortKey orders findings by rank. A finding that is Over or Vague comes after all ongoing findings of rank Degraded or
// worse.
func (f *Finding) sortKey() int {
	if (f.Over || f.Vague) && f.Rank <= cause.Degraded {
		return 2*int(cause.Degraded) + 1
	}
	// This finding only shows that a process exited. Another Fatal finding may say why, so put that one first.
	if f.Rank == cause.Fatal && f.Row != nil && f.Row.Rank == cause.Symptom {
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
	case higher.ID == IDDefragmentation: // addDefragmentation has marked its consequences.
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

// explainsExit reports whether a finding says why a member's process exited.
func (f *Finding) explainsExit(m *Member) bool {
	return (f.Rank == cause.Fatal || f.ID == idRestartLoop) && slices.Contains(f.Members, m)
}

// IsObstacle reports whether a finding names something that keeps members from talking to each other.
func (f *Finding) IsObstacle() bool { return f.Row != nil && f.Row.Peers == cause.Obstructed }

// IsCampaign reports whether a finding is about a member that gets no majority.
func (f *Finding) IsCampaign() bool { return f.ID == IDNoMajority && len(f.Members) > 0 }

// FirstOngoing returns the first ongoing finding for which fits is true, or nil.
func (an *Cluster) FirstOngoing(fits func(*Finding) bool) *Finding {
	return First(an.Findings, func(f *Finding) bool { return !f.Over && fits(f) })
}

// HasOngoing reports whether fits is true for an ongoing finding.
func (an *Cluster) HasOngoing(fits func(*Finding) bool) bool { return an.FirstOngoing(fits) != nil }

// LacksMajority reports whether the logs show that the cluster has no majority when they end.
func (an *Cluster) LacksMajority() bool {
	return an.HasOngoing((*Finding).IsCampaign) || len(an.Members) > 1 && an.SpareVotersAt(an.End) < 0
}

// CannotRun reports whether an ongoing finding says why a member exits or fails to start.
func (an *Cluster) CannotRun(m *Member) bool {
	return an.HasOngoing(func(f *Finding) bool { return f.explainsExit(m) })
}

// IsStopExplained reports whether a finding says why a member's process ended, even if it runs again.
func (an *Cluster) IsStopExplained(m *Member) bool {
	return slices.ContainsFunc(an.Findings, func(f *Finding) bool { return f.explainsExit(m) })
}

// WorkingLeadership returns the leadership that lasts until the logs end, unless a finding casts doubt on it.
func (an *Cluster) WorkingLeadership() *Leadership {
	r := an.Final
	if r == nil || r.Ended != nil || an.CannotRun(r.Leader) || an.HasOngoing((*Finding).IsCampaign) {
		return nil
	}
	return r
}
