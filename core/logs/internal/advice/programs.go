package advice

import (
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
)

// fitToProgram returns advice in the form for the report's program, and whether it has such a form. Each program has its own tools
// and procedures, so advice is only for etcd unless it says otherwise.
func (w *adviser) fitToProgram(a Step) (_ Step, fits bool) {
	if w.IsEtcd() {
		a.general = ""
		return a, a.Text != ""
	}
	text := a.general
	switch status := analysis.Programs[w.Program].Status; {
	case text == cause.AsItIs:
		text = a.Text
	case text == cause.CheckMembers:
		text = strings.TrimSpace(text+" "+status) + cause.Caution
	}
	return Step{Text: text, Lesson: a.Lesson}, text != ""
}

// otherProgramAdvice returns what another program gets in place of the steps that only fit etcd.
func (w *adviser) otherProgramAdvice() (all []Step) {
	if w.IsEtcd() {
		return nil
	}
	if len(w.Cluster.Findings) > 0 {
		top := w.Cluster.Findings[0]
		if remedy := w.remedy(top); len(remedy) > 0 && !slices.ContainsFunc(remedy, func(a Step) bool { return a.general != "" }) {
			all = append(all, Step{general: "Look up this problem in the program's own documentation. Back up its data before you repair or delete anything."})
		}
		if top.Rank == cause.Fatal && !top.Over {
			return all
		}
	}
	if _, open := w.Cluster.CountCampaigns(); open > 0 || len(w.Cluster.Failures()) > 0 || len(w.Cluster.MissingMembers()) > 0 {
		all = append(all, Step{general: cause.CheckMembers})
	}
	return all
}
