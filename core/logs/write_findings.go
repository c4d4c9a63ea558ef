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

// finding is a trouble that the report names at its top: a row of the table of causes, or one that takes many lines to see.
type finding struct {
	id       string // for Report.Causes
	rank     cause.Rank
	over     bool         // the logs show that it has ended
	vague    bool         // the logs do not show its reason, so any other trouble may be that
	follows  bool         // another finding accounts for it
	main     bool         // the summary names it, and the advice deals with it
	at       record.Time  // when it began
	members  []*member    // those whose trouble it is, as far as the lines name them
	absences []*absence   // those that its summary tells of
	row      *cause.Row   // nil if it is inferred
	lines    []*fact.Fact // those that show the row, sorted by time

	clause   string  // of a row: the first sentence of summary without its full stop, for a step that adds a consequence
	summary  []Claim // the first sentence names the cause
	effect   []Claim // what the summary says instead if it is not a main finding
	advice   []Advice
	incident Incident // the evidence; it has no title if other incidents give that
	aside    []Claim  // what the incident says first if it is not a main finding
}

// summarisedFindingsMax limits the findings that the summary names and gives advice on. The others are only incidents.
const summarisedFindingsMax = 3

// collectFindings finds the troubles, puts the most important first, and chooses those for the summary. Each step sees the findings of
// the earlier ones, which may account for its own.
func (w *reportWriter) collectFindings() {
	w.findings = w.signFindings()
	w.settleRefusedChanges()
	w.addFullDatabases()
	w.addSeparateClusters()
	w.addFatalErrors()
	w.addCostlyAddition()
	w.addCampaigns()
	w.addRestartLoops()
	w.addPauses()
	w.addLostLeaders()
	w.addForcedRestart()
	w.addAbsences()
	w.addIsolation()
	w.addFailedRequests()
	w.addIgnoredCandidates()
	w.addSkippedTerms()
	slices.SortStableFunc(w.findings, func(a, b *finding) int { return cmp.Compare(a.weight(), b.weight()) })
	var main []*finding
	for _, f := range w.findings {
		f.follows = f.follows || slices.ContainsFunc(main, f.followsFrom)
		if f.main = !f.follows && len(main) < summarisedFindingsMax; f.main {
			main = append(main, f)
		} else {
			f.incident.Claims = slices.Concat(f.aside, f.incident.Claims)
		}
	}
	for _, f := range slices.Concat(main, w.findings) {
		if !slices.Contains(w.out.Causes, f.id) {
			w.out.Causes = append(w.out.Causes, f.id)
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

// current returns the first finding that goes on when the logs end and that fits, or nil.
func (w *reportWriter) current(fits func(*finding) bool) *finding {
	if i := slices.IndexFunc(w.findings, func(f *finding) bool { return !f.over && fits(f) }); i >= 0 {
		return w.findings[i]
	}
	return nil
}

// explainsEnd reports whether a finding says why a member's process ends.
func (f *finding) explainsEnd(m *member) bool {
	return (f.rank == cause.Fatal || f.id == idRestartLoop) && slices.Contains(f.members, m)
}

// cannotRun reports whether a finding says why a member does not keep running when the logs end.
func (w *reportWriter) cannotRun(m *member) bool {
	return w.current(func(f *finding) bool { return f.explainsEnd(m) }) != nil
}

// isStopExplained reports whether a finding says why a member's process ended, even if it runs again.
func (w *reportWriter) isStopExplained(m *member) bool {
	return slices.ContainsFunc(w.findings, func(f *finding) bool { return f.explainsEnd(m) })
}
