package advice

import (
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
)

// fitToProgram adapts a step to the program that wrote the logs, and reports whether the step applies to it. Each
// program has its own tools and procedures, so a step applies only to etcd unless its general field is set.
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

// otherProgramAdvice returns the steps that other programs get in place of the etcd-specific ones.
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
	if _, open := w.Cluster.CountCampaigns(); open > 0 || len(w.Cluster.UnplannedGaps()) > 0 || len(w.Cluster.MissingMembers()) > 0 {
		all = append(all, Step{general: cause.CheckMembers})
	}
	return all
}
