package advice

import (
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/wording"
)

// Step is one thing to do. The first sentence of its text is a short instruction.
type Step struct {
	Text   string
	Link   string // the URL of related documentation, usually etcd's; may be empty
	Lesson string // the URL fragment of a related lesson; may be empty

	Destroys  Repair    // the repair of which this step is a destructive part; 0 for a harmless step
	Condition Condition // what the reader must verify before this step, because the logs don't show it

	general string // the text for programs other than etcd, as in cause.Step
}

// withClause returns the step with clause appended to its first sentence.
func (s Step) withClause(clause string) Step {
	s.Text = strings.Replace(s.Text, ". ", ", "+clause+". ", 1)
	return s
}

const etcdDocs = "https://etcd.io/docs/latest/"

// adviser collects the steps for one cluster.
type adviser struct {
	*wording.Voice

	plan  plan
	steps []Step
}

// For returns the advice for a cluster, the most urgent step first. The usual order is: a read-only check, the remedies
// for urgent problems, a repair, ways to find and prevent the causes, and further logs to collect.
func For(v *wording.Voice) []Step {
	split := splitOf(v.Cluster)
	if v.Cluster.Successor != nil || split != nil && split[0] != v.Cluster {
		return nil // Another cluster has replaced this one, or the report on the split's first cluster has the advice.
	}
	w := &adviser{Voice: v, plan: decide(v.Cluster)}
	if w.Cluster.IsMixed() {
		w.add(separateLogs)
	}
	if w.plan.needsRecovery {
		return slices.Concat(w.recoverySteps(), w.steps)
	}
	if w.plan.needsLeader {
		w.add(w.leaderSteps()...)
		w.addRemedies(func(f *analysis.Finding) bool { return isUrgent(f) && f.Row != nil })
		w.addCaution()
		return w.steps
	}
	check, repair := w.repairSteps()
	w.add(check...)
	w.addRemedies(isUrgent)
	w.add(w.missingMemberAdvice()...)
	w.add(repair...)
	w.addIfRoom(w.otherProgramAdvice()...)
	w.addIfRoom(w.stopAdvice()...)
	w.addIfRoom(w.heartbeatAdvice()...)
	w.addRemedies(func(f *analysis.Finding) bool { return !isUrgent(f) })
	for _, s := range w.minorAdvice() {
		w.addIfRoom(s)
	}
	w.add(w.collectAdvice()...)
	w.addIfRoom(w.examineAdvice()...)
	w.addLastResort()
	w.addCaution()
	return w.steps
}

// isUrgent reports whether a finding keeps the cluster or a member from working when the logs end.
func isUrgent(f *analysis.Finding) bool {
	return !f.Over && f.Rank <= cause.NoMajority && (f.ID != analysis.IDNoMajority || len(f.Members) > 0)
}

// addRemedies adds the remedy for each main finding f for which fits(f) is true, as long as there is room.
func (w *adviser) addRemedies(fits func(*analysis.Finding) bool) {
	for _, f := range w.Cluster.Findings {
		if f.Main && fits(f) {
			w.addIfRoom(w.remedy(f)...)
		}
	}
}

// stepsMax is the number of steps at which addIfRoom stops adding remedies. A remedy is never cut short, so the advice
// can be longer.
const stepsMax = 4

// addIfRoom adds all steps of a remedy, unless the advice already has stepsMax steps.
func (w *adviser) addIfRoom(remedy ...Step) {
	if len(w.steps) < stepsMax {
		w.add(remedy...)
	}
}

// add appends steps, but skips duplicates and steps that don't apply to the program. It keeps cause.Caution only in the
// first step that contains it.
func (w *adviser) add(steps ...Step) {
	for _, s := range steps {
		s, fits := w.fitToProgram(s)
		before, after, hasCaution := strings.Cut(s.Text, cause.Caution)
		switch {
		case !fits || w.hasText(before):
			continue
		case w.hasText(cause.Caution):
			s.Text = before + after
		case hasCaution && w.IsEtcd() && !isManaged(w.Cluster):
			s.Text = before + cause.Caution + compareMembers + after
		}
		w.steps = append(w.steps, s)
	}
}
