package logs

import (
	"fmt"
	"maps"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
)

// leaders lists who led which term.
func (w *writer) leaders() {
	shown := w.reigns
	if n := len(shown) - incidentsMax; n > 0 {
		w.to.Leaders = append(w.to.Leaders, w.claim(nil, "%d earlier terms are left out", n))
		shown = shown[n:]
	}
	for _, r := range shown {
		term := fmt.Sprintf("Term %d", r.term)
		if r.term == 0 {
			term = "An earlier term"
		}
		text := fmt.Sprintf("%s: %s, from %s", term, r.leader.name, w.since(r))
		if r.before {
			text = fmt.Sprintf("%s: %s, from before these logs", term, r.leader.name)
		}
		if rivals := w.rivals(r); len(rivals) > 0 {
			text += "; " + list(rivals) + " also ran"
		}
		w.to.Leaders = append(w.to.Leaders, w.claim([]*fact.Fact{r.began}, "%s", text))
	}
}

// rivals returns who else stood in the term of a reign.
func (w *writer) rivals(r *reign) (names []string) {
	if from := w.electionsFrom(r.term); len(from) > 0 && from[0].term == r.term {
		for _, t := range from[0].tries {
			if t.by != r.leader {
				names = append(names, t.by.name)
			}
		}
	}
	return names
}

// silentMax limits the files without a line about raft that a report names. The folders of a Kubernetes node have dozens.
const silentMax = 3

// listFiles names the first of some files.
func listFiles(names []string) string {
	if n := len(names); n > silentMax {
		names = append(names[:silentMax], count(n-silentMax, "other file"))
	}
	return list(names)
}

// listMembers lists the members with their ids, and whose log is missing.
func (w *writer) listMembers() {
	last := w.makeups[len(w.makeups)-1]
	for _, m := range w.members {
		text := m.name
		if !w.o.Anonymous {
			text += fmt.Sprintf(" (%x)", m.id)
		}
		switch {
		case slices.Contains(last.learners, m.id):
			text += ", a learner"
		case w.removed(m):
			text += ", no longer a member"
		}
		if !m.logged {
			text += ": its log is missing"
		}
		w.to.Members = append(w.to.Members, w.claim(nil, "%s", text))
	}
	lines, foreign, files := 0, 0, 0
	tells := map[string]bool{} // by family
	for _, f := range w.reader.files {
		tells[family(f.name)] = tells[family(f.name)] || f.facts > 0
	}
	var silent []string
	ofAny := map[int]bool{}
	for _, s := range w.reader.told {
		maps.Copy(ofAny, s.sources)
	}
	for i, f := range w.reader.files {
		if !w.sources[i] && ofAny[i] {
			continue // it is about another cluster
		}
		lines, foreign, files = lines+f.lines, foreign+f.foreign, files+1
		if !tells[family(f.name)] {
			silent = append(silent, quote.File(w.files[i]))
		}
	}
	if n := len(silent); n > 0 {
		w.to.Members = append(w.to.Members, w.claim(nil, "%s %s no lines about raft", listFiles(silent), choose(n, "has", "have")))
	}
	text := fmt.Sprintf("Read %s in %s", count(lines, "line"), count(files, "file"))
	if foreign > 0 {
		text += fmt.Sprintf("; %d of them are not etcd's", foreign)
	}
	if w.reader.partial && len(w.reader.broken) == 0 { // else Missing says so
		text += "; a part of the logs could not be read"
	}
	w.to.Members = append(w.to.Members, w.claim(nil, "%s", text))
}
