package logs

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/record"
)

// formatID returns an id as the logs write it.
func (an *analysis) formatID(id fact.ID) string {
	if an.groupRank > 0 {
		id %= memberNumbersLimit
	}
	return fmt.Sprintf("%x", id)
}

// isEtcd reports whether the report is about etcd itself, and so may name its commands, flags and releases.
func (w *reportWriter) isEtcd() bool { return w.program == record.Etcd }

// hasEtcdServer reports whether the program is etcd or embeds it, so that its stops and failed requests leave known lines.
func (w *reportWriter) hasEtcdServer() bool { return !w.program.HasOwnServer() }

// programName returns what a sentence calls the program.
func (w *reportWriter) programName() string {
	if w.program == record.OtherProgram {
		return "the program"
	}
	return programs[w.program].name
}

// fitToProgram returns advice in the form for the report's program, and whether it has such a form. Each program has its own tools
// and procedures, so advice is only for etcd unless it says otherwise.
func (w *reportWriter) fitToProgram(a Advice) (_ Advice, fits bool) {
	if w.isEtcd() {
		return Advice{Text: a.Text, Link: a.Link, Lesson: a.Lesson}, true
	}
	text := a.general
	switch status := programs[w.program].status; {
	case text == cause.AsItIs:
		text = a.Text
	case text == cause.CheckMembers && status != "":
		text += " " + status
	}
	return Advice{Text: text, Lesson: a.Lesson}, text != ""
}

// generalAdvice returns what another program gets in place of the steps that only fit etcd.
func (w *reportWriter) generalAdvice() (all []Advice) {
	if w.isEtcd() {
		return nil
	}
	if len(w.findings) > 0 {
		top := w.findings[0]
		if len(top.advice) > 0 && !slices.ContainsFunc(top.advice, func(a Advice) bool { return a.general != "" }) {
			all = append(all, Advice{general: "Look this up in the program's own documentation. Back up its data before you repair or delete anything."})
		}
		if top.rank == cause.Fatal && !top.over {
			return all
		}
	}
	if _, open := w.countCampaigns(); open > 0 || len(w.failures()) > 0 || len(w.missingMembers()) > 0 {
		all = append(all, Advice{general: cause.CheckMembers})
	}
	return all
}

// writeProgramNotes names a program other than etcd, and says what the report assumes and leaves out.
func (w *reportWriter) writeProgramNotes() {
	if w.isEtcd() {
		return
	}
	out := w.out
	out.Summary = slices.Insert(out.Summary, 1, w.nameProgram(w.group()))
	if w.groupRank == 1 {
		out.Summary = append(out.Summary, w.summariseOtherGroups(programs[w.program])...)
	}
	if w.assumesElectionTimeout() && len(w.gaps)+len(w.leaderless) > 0 {
		out.Unknown = append(out.Unknown, w.claim(nil, "The election timeout. Where a time depends on it, this report assumes %s.", formatDuration(w.electionTimeout)))
	}
	out.Unknown = append(out.Unknown, w.claim(nil, "Whether anything but raft is in trouble: this report does not explain the program's own messages."))
}

// nameProgram says which program and which raft group a report is about.
func (w *reportWriter) nameProgram(g raftGroup) Claim {
	name := programs[g.program].name
	switch {
	case g.program == record.PD:
		return w.guess(nil, "The lines have the format of PD, which embeds etcd.")
	case g.program == record.OldDgraph:
		return w.guess(nil, "The lines are probably those of an older Dgraph. They do not name their raft group, so this report tells groups apart by their terms.")
	case g.program == record.Dgraph && g.name == "":
		return w.guess(nil, "The lines are probably those of Dgraph. They do not say whether a Zero or an Alpha wrote them: put \"zero\" or \"alpha\" into the files' names to read them together.")
	case g.program == record.Dgraph && g.name == "zero":
		return w.claim(nil, "This is about the Zeros of Dgraph.")
	case g.program == record.Dgraph:
		return w.claim(nil, "This is about one group of Alphas of Dgraph.")
	case g.program == record.Swarm:
		return w.claim(nil, "This is about the managers of a Docker swarm.")
	case g.name == "":
		return w.claim(nil, "The lines are those of %s.", name)
	}
	group := strings.TrimSuffix(programs[g.program].groups, "s")
	switch {
	case w.options.Anonymous:
		return w.claim(nil, "This is about one %s of %s.", group, name)
	case isName(g.name):
		return w.claim(nil, "This is about the %s %s of %s.", group, g.name, name)
	}
	return w.claim(nil, "This is about the %s %s of %s.", group, quote.Code(g.name), name)
}

// summariseOtherGroups counts the raft groups that get no report.
func (w *reportWriter) summariseOtherGroups(p program) (all []Claim) {
	if g := &w.reader.groups; g.quiet > 0 {
		count := fmt.Sprint(g.quiet + reportedGroupsMax)
		if g.skipped > 0 {
			count = "more than " + count
		}
		text := fmt.Sprintf("The logs have lines of %s %s; only the %d with the worst elections get a report.", count, p.groups, reportedGroupsMax)
		if g.leaderless > 0 {
			text += fmt.Sprintf(" In %d of the others, the last election has no winner in these logs.", g.leaderless)
		}
		all = append(all, Claim{Text: text})
	}
	if n := w.reader.groups.skipped; n > 0 {
		all = append(all, w.claim(nil, "There are too many %s, so this report leaves out %s about the remaining ones.", p.groups, english.CountInProse(n, "line")))
	}
	return all
}
