package logs

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say/english"
)

// writeProgramNotes applies to programs other than etcd. It names the program, and says what the report assumes and
// leaves out.
func (w *reportWriter) writeProgramNotes() {
	if w.IsEtcd() {
		return
	}
	out := w.out
	out.Summary = slices.Insert(out.Summary, 1, w.nameProgram(w.Cluster.Group()))
	if w.Cluster.GroupRank == 1 {
		out.Summary = append(out.Summary, w.summariseOtherGroups(analysis.Programs[w.Program])...)
	}
	if w.Cluster.AssumesElectionTimeout() && len(w.Cluster.Gaps)+len(w.Cluster.Leaderless) > 0 {
		out.Unknown = append(out.Unknown, w.claim(nil, "The election timeout. Where a time depends on it, this report assumes %s.", wording.FormatDuration(w.Cluster.ElectionTimeout)))
	}
	out.Unknown = append(out.Unknown, w.claim(nil, "Whether there are problems outside Raft. This report does not explain the program's own messages."))
}

// nameProgram says which program and which raft group a report is about.
func (w *reportWriter) nameProgram(g reading.RaftGroup) Claim {
	name := analysis.Programs[g.Program].Name
	switch {
	case g.Program == record.PD:
		return w.guess(nil, "These logs are in the format of PD, which embeds etcd.")
	case g.Program == record.OldDgraph:
		return w.guess(nil, "These logs are probably from an older version of Dgraph. They do not name their Raft group, so this report tells groups apart by their terms.")
	case g.Program == record.Dgraph && g.Name == "":
		return w.guess(nil, "These logs are probably from Dgraph. They do not show whether a Zero or an Alpha wrote them. To have the files analysed together, put \"zero\" or \"alpha\" in their names.")
	case g.Program == record.Dgraph && g.Name == "zero":
		return w.claim(nil, "This report is about Dgraph's Zero nodes.")
	case g.Program == record.Dgraph:
		return w.claim(nil, "This report is about one group of Dgraph's Alpha nodes.")
	case g.Program == record.Swarm:
		return w.claim(nil, "This report is about the managers of a Docker swarm.")
	case g.Name == "":
		return w.claim(nil, "These logs are from %s.", name)
	}
	group := strings.TrimSuffix(analysis.Programs[g.Program].Groups, "s")
	switch {
	case w.Anonymous:
		return w.claim(nil, "This report is about one %s of %s.", group, name)
	case analysis.IsName(g.Name):
		return w.claim(nil, "This report is about the %s %s of %s.", group, g.Name, name)
	}
	return w.claim(nil, "This report is about the %s %s of %s.", group, quote.Code(g.Name), name)
}

// summariseOtherGroups counts the raft groups that get no report.
func (w *reportWriter) summariseOtherGroups(p analysis.Program) (all []Claim) {
	if w.Cluster.OmittedGroups > 0 {
		count := fmt.Sprint(w.Cluster.OmittedGroups + analysis.ReportedGroupsMax)
		if w.Cluster.Logs.Groups.Skipped > 0 {
			count = "more than " + count
		}
		text := fmt.Sprintf("The logs cover %s %s. Only the %d with the worst election problems get a report.", count, p.Groups, analysis.ReportedGroupsMax)
		if w.Cluster.LeaderlessGroups > 0 {
			text += fmt.Sprintf(" In %d of the others, the last election has no winner in these logs.", w.Cluster.LeaderlessGroups)
		}
		all = append(all, Claim{Text: text})
	}
	if n := w.Cluster.Logs.Groups.Skipped; n > 0 {
		all = append(all, w.claim(nil, "There are too many %s, so this report leaves out %s about the remaining ones.", p.Groups, english.CountInProse(n, "line")))
	}
	return all
}
