package logs

import (
	"slices"

	"glassraft/core/logs/internal/cause"
)

// fitToProgram returns advice in the form for the report's program, and whether it has such a form. Each program has its own tools
// and procedures, so advice is only for etcd unless it says otherwise.
func (w *adviser) fitToProgram(a step) (_ step, fits bool) {
	if w.isEtcd() {
		return step{Text: a.Text, Link: a.Link, Lesson: a.Lesson}, true
	}
	text := a.general
	switch status := programs[w.program].status; {
	case text == cause.AsItIs:
		text = a.Text
	case text == cause.CheckMembers && status != "":
		text += " " + status
	}
	return step{Text: text, Lesson: a.Lesson}, text != ""
}

// generalAdvice returns what another program gets in place of the steps that only fit etcd.
func (w *adviser) generalAdvice() (all []step) {
	if w.isEtcd() {
		return nil
	}
	if len(w.findings) > 0 {
		top := w.findings[0]
		if remedy := w.remedy(top); len(remedy) > 0 && !slices.ContainsFunc(remedy, func(a step) bool { return a.general != "" }) {
			all = append(all, step{general: "Look this up in the program's own documentation. Back up its data before you repair or delete anything."})
		}
		if top.rank == cause.Fatal && !top.over {
			return all
		}
	}
	if _, open := w.countCampaigns(); open > 0 || len(w.failures()) > 0 || len(w.missingMembers()) > 0 {
		all = append(all, step{general: cause.CheckMembers})
	}
	return all
}
