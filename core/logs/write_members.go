package logs

import (
	"fmt"
	"maps"
	"slices"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/say"
)

// writeLeaders lists the leader of each term.
func (w *reportWriter) writeLeaders() {
	shown := w.leaderships
	if n := len(shown) - incidentsMax; n > 0 {
		w.out.Leaders = append(w.out.Leaders, w.claim(nil, "%d earlier terms are left out", n))
		shown = shown[n:]
	}
	for _, r := range shown {
		term := fmt.Sprintf("Term %d", r.term)
		if r.term == 0 {
			term = "An earlier term"
		}
		text := fmt.Sprintf("%s: %s, from %s", term, r.leader.name, w.formatStart(r))
		if r.predatesLogs {
			text = fmt.Sprintf("%s: %s, from before these logs", term, r.leader.name)
		}
		if rivals := w.otherCandidates(r); len(rivals) > 0 {
			text += "; " + say.List(rivals) + " also ran"
		}
		w.out.Leaders = append(w.out.Leaders, w.claim([]*fact.Fact{r.began}, "%s", text))
	}
}

// otherCandidates returns the names of the other candidates in a leader's term.
func (w *reportWriter) otherCandidates(r *leadership) (names []string) {
	if from := w.electionsFrom(r.term); len(from) > 0 && from[0].term == r.term {
		for _, t := range from[0].candidacies {
			if t.candidate != r.leader {
				names = append(names, t.candidate.name)
			}
		}
	}
	return names
}

// writeMembers lists the members with their ids, and says whose log is missing.
func (w *reportWriter) writeMembers() {
	last := w.memberships[len(w.memberships)-1]
	for _, m := range w.members {
		text := m.name
		if !w.anonymous && w.groupRank == 0 { // A numbered member has its id in its name.
			text += fmt.Sprintf(" (%x)", m.id)
		}
		switch {
		case slices.Contains(last.learners, m.id):
			text += ", a learner"
		case w.wasRemoved(m):
			text += ", no longer a member"
		}
		if !m.hasLog {
			text += ": its log is missing"
		}
		w.out.Members = append(w.out.Members, w.claim(nil, "%s", text))
	}
	lines, foreign, files := 0, 0, 0
	hasFacts := map[string]bool{} // keyed by rotationGroup
	for _, f := range w.reader.files {
		hasFacts[rotationGroup(f.name)] = hasFacts[rotationGroup(f.name)] || f.facts > 0
	}
	var silent []string
	ofAny := map[int]bool{}
	for _, s := range w.neighbours {
		maps.Copy(ofAny, s.sources)
	}
	for i, f := range w.reader.files {
		if !w.sources[i] && ofAny[i] {
			continue // the file belongs to another cluster
		}
		lines, foreign, files = lines+f.lines, foreign+f.foreignLines, files+1
		if !hasFacts[rotationGroup(f.name)] {
			silent = append(silent, quote.File(w.files[i]))
		}
	}
	if n := len(silent); n > 0 {
		w.out.Members = append(w.out.Members, w.claim(nil, "%s %s no lines about raft", listFiles(silent), english.Choose(n, "has", "have")))
	}
	text := fmt.Sprintf("Read %s in %s", english.CountInProse(lines, "line"), english.CountInProse(files, "file"))
	if foreign > 0 {
		text += fmt.Sprintf("; %d of them %s in no known format", foreign, english.Choose(foreign, "is", "are"))
	}
	if w.reader.partial && len(w.reader.readErrors) == 0 { // with readErrors, Missing already reports this
		text += "; a part of the logs could not be read"
	}
	w.out.Members = append(w.out.Members, w.claim(nil, "%s", text))
}

func (w *reportWriter) writeRoster() {
	for _, m := range w.members {
		member := Member{Name: m.name, HasLog: m.hasLog}
		if !w.anonymous {
			member.ID = w.formatID(m.id)
		}
		w.out.Roster = append(w.out.Roster, member)
	}
}
