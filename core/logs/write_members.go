package logs

import (
	"fmt"
	"maps"
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// writeLeaders lists the leader of each term.
func (w *reportWriter) writeLeaders() {
	shown := w.Cluster.Leaderships
	if n := len(shown) - incidentsMax; n > 0 {
		w.out.Leaders = append(w.out.Leaders, w.claim(nil, "%d earlier %s not shown", n, english.Choose(n, "term is", "terms are")))
		shown = shown[n:]
	}
	for _, r := range shown {
		term := fmt.Sprintf("Term %d", r.Term)
		if r.Term == 0 {
			term = "An earlier term"
		}
		text := fmt.Sprintf("%s: %s, from %s", term, r.Leader.Name, w.FormatStart(r))
		if r.PredatesLogs {
			text = fmt.Sprintf("%s: %s, elected before these logs begin", term, r.Leader.Name)
		}
		if rivals := w.otherCandidates(r); len(rivals) > 0 {
			text += "; " + say.List(rivals) + " also campaigned"
		}
		w.out.Leaders = append(w.out.Leaders, w.claim([]*fact.Fact{r.Began}, "%s", text))
	}
}

// otherCandidates returns the names of the other candidates in a leader's term.
func (w *reportWriter) otherCandidates(r *analysis.Leadership) []string {
	others := analysis.Filter(w.Cluster.Candidacies(r.Term, r.Term+1), func(t *analysis.Candidacy) bool { return t.Candidate != r.Leader })
	return analysis.Map(others, func(t *analysis.Candidacy) string { return t.Candidate.Name })
}

// writeMembers lists the members with their ids, and says whose log is missing.
func (w *reportWriter) writeMembers() {
	last, withoutLog := w.Cluster.Memberships[len(w.Cluster.Memberships)-1], w.Cluster.MembersWithoutLog()
	for _, m := range w.Cluster.Members {
		text := m.Name
		// GroupRank is set for programs that number their members. There the name already contains the ID.
		if !w.Anonymous && w.Cluster.GroupRank == 0 {
			text += fmt.Sprintf(" (%x)", m.ID)
		}
		switch {
		case slices.Contains(last.Learners, m.ID):
			text += ", a learner"
		case w.Cluster.WasRemoved(m):
			text += ", no longer a member"
		}
		if slices.Contains(withoutLog, m) {
			text += ": its log is missing"
		}
		w.out.Members = append(w.out.Members, w.claim(nil, "%s", text))
	}
	lines, foreign, files := 0, 0, 0
	hasFacts := map[string]bool{} // keyed by File.Rotation, which the rotated files of one log share
	for _, f := range w.Cluster.Logs.Files {
		hasFacts[f.Rotation] = hasFacts[f.Rotation] || f.Facts > 0
	}
	var withoutFacts []string
	inAnyCluster := map[int]bool{}
	for _, s := range w.Cluster.Neighbours {
		maps.Copy(inAnyCluster, s.Sources)
	}
	for i, f := range w.Cluster.Logs.Files {
		if !w.Cluster.Sources[i] && inAnyCluster[i] {
			continue // the file belongs to another cluster
		}
		lines, foreign, files = lines+f.Numbering.Lines, foreign+f.StrayLines, files+1
		if !hasFacts[f.Rotation] && !w.Cited[i] {
			withoutFacts = append(withoutFacts, quote.File(w.Files[i]))
		}
	}
	if n := len(withoutFacts); n > 0 {
		w.out.Members = append(w.out.Members, w.claim(nil, "%s %s no lines about Raft", wording.ListFiles(withoutFacts), english.Choose(n, "has", "have")))
	}
	text := fmt.Sprintf("This report is based on %s in %s", english.CountInProse(lines, "line"), english.CountInProse(files, "file"))
	if foreign > 0 {
		text += fmt.Sprintf("; %d of the lines %s not in a known format", foreign, english.Choose(foreign, "is", "are"))
	}
	if w.Cluster.Logs.Partial && len(w.Cluster.Logs.ReadErrors) == 0 { // with ReadErrors, Missing already reports this
		text += "; part of the logs could not be read"
	}
	w.out.Members = append(w.out.Members, w.claim(nil, "%s", text))
}

func (w *reportWriter) writeRoster() {
	for _, m := range w.Cluster.Members {
		member := Member{Name: m.Name, HasLog: m.HasLog}
		if !w.Anonymous {
			member.ID = w.FormatID(m.ID)
		}
		w.out.Roster = append(w.out.Roster, member)
	}
}
