package logs

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/record"
)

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
	case w.anonymous:
		return w.claim(nil, "This is about one %s of %s.", group, name)
	case isName(g.name):
		return w.claim(nil, "This is about the %s %s of %s.", group, g.name, name)
	}
	return w.claim(nil, "This is about the %s %s of %s.", group, quote.Code(g.name), name)
}

// summariseOtherGroups counts the raft groups that get no report.
func (w *reportWriter) summariseOtherGroups(p program) (all []Claim) {
	if w.omittedGroups > 0 {
		count := fmt.Sprint(w.omittedGroups + reportedGroupsMax)
		if w.reader.groups.skipped > 0 {
			count = "more than " + count
		}
		text := fmt.Sprintf("The logs have lines of %s %s; only the %d with the worst elections get a report.", count, p.groups, reportedGroupsMax)
		if w.leaderlessGroups > 0 {
			text += fmt.Sprintf(" In %d of the others, the last election has no winner in these logs.", w.leaderlessGroups)
		}
		all = append(all, Claim{Text: text})
	}
	if n := w.reader.groups.skipped; n > 0 {
		all = append(all, w.claim(nil, "There are too many %s, so this report leaves out %s about the remaining ones.", p.groups, english.CountInProse(n, "line")))
	}
	return all
}
