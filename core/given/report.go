package given

import (
	"fmt"
	"glassraft/core/say/english"
	"slices"
	"strings"
)

// Report returns the output of "glassraft given": the script of the run, if there is one, and the answers as comments.
func (q Question) Report(a Answer) string {
	lines := slices.Clone(q.Notes)
	verdict := [...]string{Unknown: "Unknown.", Yes: "Yes.", No: "No."}[a.Verdict]
	lines = append(lines, "Can these logs exist? "+verdict)
	if a.Sentence != "" {
		lines = append(lines, "  "+a.Sentence)
	}
	for _, cell := range a.Cells {
		lines = append(lines, fmt.Sprintf("  See index %d of %v.", cell.Index, cell.Node))
	}
	if a.Verdict == Yes {
		lines = append(lines, q.reportFuture(a)...)
		if sentence := q.UnsafeMajority(a.Safe); sentence != "" {
			lines = append(lines, "  "+sentence)
		}
	}
	lines = append(lines, Assumptions)
	return strings.TrimPrefix(a.script+"\n# "+strings.Join(lines, "\n# ")+"\n", "\n")
}

func (q Question) reportFuture(a Answer) []string {
	condition := q.Condition()
	if condition != "" {
		condition = ", " + condition
	}
	lines := []string{"Who can win the next election" + condition + "?"}
	for _, w := range a.Winners {
		lines = append(lines, fmt.Sprintf("  %s, with votes from %s.", english.List(w.Nodes), english.List(w.Voters)))
	}
	lines = append(lines, "Which entries are safe"+condition+"?")
	if len(a.Safe) == 0 {
		return append(lines, "  None.")
	}
	return append(lines, fmt.Sprintf("  %d, up to index %d: no leader can overwrite them.", a.Safe, len(a.Safe)))
}
