package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/record"
)

// finding is a trouble that the report names at its top: a row of the table of causes, or one that takes many lines to see.
type finding struct {
	id      string // for Report.Causes
	rank    cause.Rank
	over    bool        // the logs show that it has ended
	at      record.Time // when it began
	members []*member   // those whose trouble it is, as far as the lines name them

	summary  []Claim // the first sentence names the cause
	advice   []Advice
	incident Incident // the evidence; it has no title if other incidents give that
}

// collectFindings finds the troubles, and puts the most important first.
func (w *reportWriter) collectFindings() {
	w.findings = w.signFindings()
	slices.SortStableFunc(w.findings, func(a, b *finding) int { return cmp.Compare(a.weight(), b.weight()) })
	for _, f := range w.findings {
		if !slices.Contains(w.out.Causes, f.id) {
			w.out.Causes = append(w.out.Causes, f.id)
		}
	}
}

// weight is the rank, except that a trouble that has ended comes after a lost leader and after one that goes on.
func (f *finding) weight() cause.Rank {
	if f.over {
		return max(f.rank, cause.Client)
	}
	return f.rank
}

// summarisedFindingsMax limits the findings that the summary names and gives advice on. The others are only incidents.
const summarisedFindingsMax = 3

// mainFindings returns the findings for the summary. A symptom counts only if no finding can be its reason.
func (w *reportWriter) mainFindings() (main []*finding) {
	for _, f := range w.findings[:min(len(w.findings), summarisedFindingsMax)] {
		if f.rank < cause.Symptom || len(main) == 0 || main[0].weight() >= cause.Client {
			main = append(main, f)
		}
	}
	return main
}

// endsByItself reports whether a finding says why a member's process ends.
func (w *reportWriter) endsByItself(m *member) bool {
	return slices.ContainsFunc(w.findings, func(f *finding) bool { return f.rank == cause.Fatal && slices.Contains(f.members, m) })
}
