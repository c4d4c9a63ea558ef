package logs

import (
	"maps"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
)

// unexplainedLines are the warnings that an analysis does not account for.
type unexplainedLines struct {
	byTemplate map[string]*templateCount
	dropped    int                  // the number of lines that were only counted, because their templates were evicted
	kinds      [fact.KindCount]bool // the kinds of facts that occur among the unexplained lines
}

// any reports whether there is at least one unexplained line.
func (u *unexplainedLines) any() bool { return len(u.byTemplate) > 0 || u.dropped > 0 }

// hasWarnings reports whether an unexplained line has a level that shows trouble.
func (u *unexplainedLines) hasWarnings() bool {
	return u.dropped > 0 || len(u.byTemplate) > 0 && u.sorted()[0].severity < severityUnknown
}

func (u *unexplainedLines) add(r *template, count int, places ...position) {
	t := u.byTemplate[r.key]
	if t == nil {
		if u.byTemplate == nil {
			u.byTemplate = map[string]*templateCount{}
		}
		t = &templateCount{template: r.clone()}
		u.byTemplate[r.key] = t
	}
	t.add(r, count, places)
}

// sorted returns the templates with their counts, the most important first.
func (u *unexplainedLines) sorted() []*templateCount {
	return slices.SortedFunc(maps.Values(u.byTemplate), (*templateCount).compare)
}

// findUnexplained adds each warning without a fact to the clusters that it may belong to.
func (s *survey) findUnexplained() {
	warnings := &s.logs.warnings
	for _, from := range s.logs.streams {
		for _, an := range s.candidates(origin{file: from.file, stream: from.index}) {
			an.noteMixing(from) // Its warnings count here, even if it has no other facts.
		}
	}
	for _, an := range s.clusters {
		an.unexplained.kinds = warnings.kinds
	}
	for _, key := range warnings.sorted() {
		t := warnings.counts[key]
		if !s.ofEtcd[key.file] && t.severity >= severityUnknown {
			continue // The file is not a log of etcd, and the report says so.
		}
		for _, an := range s.candidates(key.origin) {
			an.unexplained.add(&t.template, t.count, t.positions...)
		}
	}
	for from, count := range warnings.dropped {
		for _, an := range s.candidates(from) {
			if s.ofEtcd[from.file] {
				an.unexplained.dropped += count
			}
		}
	}
}

// findSigns goes through the facts that no incident accounts for. Those that show a known cause become signs, and the other warnings
// count as unexplained.
func (s *survey) findSigns() {
	r := s.logs
	add := func(an *analysis, f *fact.Fact) {
		an.unexplained.kinds[f.Kind] = true
		switch file := r.streams[f.Stream].file; {
		case f.Sign > 0 && !an.dependsOnWriter(f):
			if s.ofEtcd[file] {
				an.signs = append(an.signs, f)
			}
		case f.Template > 0:
			an.unexplained.add(r.warnings.templates[f.Template-1], int(f.Count), position{file: file, line: f.Line})
		}
	}
	orphans := s.orphans
	for _, an := range s.clusters {
		if !an.isReportable() {
			orphans = append(append(orphans, an.facts...), an.secondary...)
			continue
		}
		for _, f := range an.unexplainedFacts() {
			add(an, f)
		}
	}
	for _, f := range orphans {
		for _, an := range s.candidates(origin{file: r.streams[f.Stream].file, stream: f.Stream}) {
			if f.Template > 0 || f.Sign > 0 {
				add(an, f)
			} else if !f.Kind.IsSecondary() {
				an.unattributed = append(an.unattributed, f)
			}
		}
	}
	for _, an := range s.clusters {
		an.signs = withoutMentions(an.signs)
	}
}

// withoutMentions removes the signs within prose, if a real line shows a trouble that is at least as serious.
func withoutMentions(signs []*fact.Fact) []*fact.Fact {
	worst := cause.Symptom + 1
	for _, f := range signs {
		if !f.Mention {
			worst = min(worst, f.Cause().Rank)
		}
	}
	return slices.DeleteFunc(signs, func(f *fact.Fact) bool { return f.Mention && f.Cause().Rank >= worst })
}

// allowsAllClear reports whether the report may say that all is well: all logs were read, none is mixed, there was a
// leader, and every warning is explained.
func (an *analysis) allowsAllClear() bool {
	readable := len(an.reader.readErrors) == 0 && !an.reader.partial && !an.isMixed()
	explained := !an.unexplained.any() && len(an.signs) == 0
	return readable && explained && len(an.leaderships) > 0
}

// isComplete reports whether the logs are those of all members from the first election on, and nobody has filtered them.
func (an *analysis) isComplete() bool {
	return an.showsFirstElection() && !slices.ContainsFunc(an.members, func(m *member) bool {
		return !slices.ContainsFunc(m.facts, func(f *fact.Fact) bool { return f.Kind == fact.Launched })
	})
}
