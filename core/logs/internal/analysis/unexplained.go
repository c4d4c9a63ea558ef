package analysis

import (
	"maps"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
)

// unexplainedLines are the warnings that an analysis does not account for.
type unexplainedLines struct {
	byTemplate map[string]*reading.TemplateCount
	Dropped    int // the number of lines that were only counted, because there were too many templates to store
}

// Any reports whether there is at least one unexplained line.
func (u *unexplainedLines) Any() bool { return len(u.byTemplate) > 0 || u.Dropped > 0 }

// HasWarnings reports whether any unexplained line has a log level that indicates a problem.
func (u *unexplainedLines) HasWarnings() bool {
	return u.Dropped > 0 || len(u.byTemplate) > 0 && u.Sorted()[0].Severity < reading.SeverityUnknown
}

func (u *unexplainedLines) add(r *reading.Template, count int, places ...reading.Position) {
	t := u.byTemplate[r.Key]
	if t == nil {
		t = &reading.TemplateCount{Template: r.Clone()}
		u.byTemplate[r.Key] = t
	}
	t.Add(r, count, places)
}

// Sorted returns the templates with their counts, the most important first.
func (u *unexplainedLines) Sorted() []*reading.TemplateCount {
	return slices.SortedFunc(maps.Values(u.byTemplate), (*reading.TemplateCount).Compare)
}

// findUnexplained adds each warning without a fact to the clusters that it may belong to.
func (s *survey) findUnexplained() {
	warnings := &s.logs.Warnings
	for _, from := range s.logs.Streams {
		for _, an := range s.possibleClusters(reading.Origin{File: from.File, Stream: from.Index}) {
			noteMixing(an, from) // Its warnings count here, even if it has no other facts.
		}
	}
	for _, key := range warnings.Sorted() {
		t := warnings.Counts[key]
		mayBeCrash := t.Severity == reading.SeverityFatal && !s.logs.Files[key.File].HasRecords // A bare panic may be etcd's.
		if !s.ofEtcd[key.File] && !mayBeCrash {
			continue // The file is not a log of etcd, and the report says so.
		}
		for _, an := range s.possibleClusters(key.Origin) {
			if an.predecessor == nil || fitsLifetime(an, s.logs.StartBefore(reading.Position{File: key.File, Line: t.LastLine})) {
				an.Unexplained.add(&t.Template, t.Count, t.Positions...)
			}
		}
	}
	for from, count := range warnings.Dropped {
		for _, an := range s.possibleClusters(from) {
			if s.ofEtcd[from.File] {
				an.Unexplained.Dropped += count
			}
		}
	}
}

// findSigns goes through the facts that no incident accounts for. Those that show a known cause become signs, and the other warnings
// count as unexplained.
func (s *survey) findSigns() {
	r := s.logs
	add := func(an *Cluster, f *fact.Fact) {
		switch file := r.Streams[f.Stream].File; {
		case !s.ofEtcd[file]:
		case f.Sign > 0 && !dependsOnWriter((an), f):
			an.Signs = append(an.Signs, f)
		case f.Template > 0:
			an.Unexplained.add(r.Warnings.Templates[f.Template-1], int(f.Count), reading.Position{File: file, Line: f.Line})
		}
	}
	orphans := s.orphans
	for _, an := range s.clusters {
		if !isReportable(an) {
			orphans = append(append(orphans, an.Facts...), an.secondary...)
			continue
		}
		for _, f := range unexplainedFacts((an)) {
			add(an, f)
		}
	}
	for _, f := range orphans {
		for _, an := range s.possibleClusters(reading.Origin{File: r.Streams[f.Stream].File, Stream: f.Stream}) {
			if !fitsLifetime(an, f.At) {
				continue
			}
			if f.Template > 0 || f.Sign > 0 {
				add(an, f)
			} else if !f.Kind.IsSecondary() {
				an.Unattributed = append(an.Unattributed, f)
			}
		}
	}
	for _, an := range s.clusters {
		an.Signs = withoutMentions(an.Signs)
	}
}

// withoutMentions removes the signs that are only quoted in prose, such as a person's notes, if a real log line shows a
// problem that is at least as serious.
func withoutMentions(signs []*fact.Fact) []*fact.Fact {
	worst := cause.Symptom + 1
	for _, f := range signs {
		if !f.Mention {
			worst = min(worst, f.Cause().Rank)
		}
	}
	return slices.DeleteFunc(signs, func(f *fact.Fact) bool { return f.Mention && f.Cause().Rank >= worst })
}
