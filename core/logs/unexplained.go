package logs

import (
	"cmp"
	"maps"
	"slices"

	"glassraft/core/logs/internal/fact"
)

// unexplained are the worrying lines that a story does not account for.
type unexplained struct {
	byShape map[string]*tally
	dropped int              // lines whose text was not kept
	kinds   [fact.Kinds]bool // of their facts
}

// any reports whether the logs may show trouble that the story does not tell.
func (u *unexplained) any() bool { return len(u.byShape) > 0 || u.dropped > 0 }

func (u *unexplained) add(r *remark, count int, places ...place) {
	t := u.byShape[r.shape]
	if t == nil {
		if u.byShape == nil {
			u.byShape = map[string]*tally{}
		}
		t = &tally{remark: remark{r.shape, r.weight, slices.Clone(r.message), slices.Clone(r.cause)}}
		u.byShape[r.shape] = t
	}
	blur(t.message, r.message)
	blur(t.cause, r.cause)
	t.count += count
	t.places = append(t.places, places[:min(len(places), placesMax-len(t.places))]...)
}

// sorted returns the tallies, the most important first.
func (u *unexplained) sorted() []*tally {
	return slices.SortedFunc(maps.Values(u.byShape), (*tally).compare)
}

// findUnexplained gives each worrying line to the stories that it may belong to, unless they account for it.
func (r *Reader) findUnexplained() {
	ofEtcd := r.etcdsFiles()
	r.tellWorries(ofEtcd)
	whose := r.whose()
	for _, s := range r.told {
		s.unexplained.kinds = r.remarks.kinds
	}
	for _, key := range r.remarks.sorted() {
		t := r.remarks.tallies[key]
		if !ofEtcd[key.file] && t.weight >= weightUnknown {
			continue // It is no log of etcd, and the report says so.
		}
		for _, s := range whose(key.origin) {
			s.unexplained.add(&t.remark, t.count, t.places...)
		}
	}
	for from, count := range r.remarks.dropped {
		for _, s := range whose(from) {
			if ofEtcd[from.file] {
				s.unexplained.dropped += count
			}
		}
	}
	add := func(s *story, f *fact.Fact) {
		s.unexplained.add(r.remarks.ofFacts[f.Remark-1], int(f.Count), place{r.streams[f.Stream].file, f.Line})
		s.unexplained.kinds[f.Kind] = true
	}
	orphans := r.orphans
	for _, s := range r.told {
		if !s.tells() {
			orphans = append(append(orphans, s.facts...), s.asides...)
			continue
		}
		for _, f := range s.unaccounted() {
			add(s, f)
		}
	}
	for _, f := range orphans {
		if f.Remark > 0 {
			for _, s := range whose(origin{r.streams[f.Stream].file, f.Stream}) {
				add(s, f)
			}
		}
	}
}

// etcdsFiles returns for each file whether etcd wrote it, or another part of the same log.
func (r *Reader) etcdsFiles() []bool {
	families := map[string]bool{}
	for _, f := range r.files {
		families[family(f.name)] = families[family(f.name)] || f.etcds || f.facts > 0
	}
	all := make([]bool, len(r.files))
	for i, f := range r.files {
		all[i] = families[family(f.name)]
	}
	return all
}

// tellWorries makes sure that there is a report if etcd wrote worrying lines, even if it wrote nothing else.
func (r *Reader) tellWorries(ofEtcd []bool) {
	worries := false
	for i, f := range r.files {
		worries = worries || f.worries && ofEtcd[i]
	}
	if !worries || slices.ContainsFunc(r.told, (*story).tells) {
		return
	}
	if len(r.told) == 0 {
		s := r.newStory()
		for _, stream := range r.streams {
			s.start, s.end = cmp.Or(s.start, stream.now), max(s.end, stream.now)
		}
		s.findMakeups()
		s.findMargins()
		r.told = []*story{s}
	}
	r.told[0].worries = true
}

// whose returns a function that says to which stories a line may belong: those of its stream, else those of
// its log, else all.
func (r *Reader) whose() func(origin) []*story {
	var all []*story
	ofStream, ofFamily := map[int][]*story{}, map[string][]*story{}
	families := make([]string, len(r.files))
	for i, f := range r.files {
		families[i] = family(f.name)
	}
	with := func(stories []*story, s *story) []*story {
		if len(stories) > 0 && stories[len(stories)-1] == s {
			return stories
		}
		return append(stories, s)
	}
	for _, s := range r.told {
		if !s.tells() {
			continue
		}
		all = append(all, s)
		last := noStream
		for _, f := range s.facts {
			if f.Stream != last {
				name := families[r.streams[f.Stream].file]
				last, ofStream[f.Stream], ofFamily[name] = f.Stream, with(ofStream[f.Stream], s), with(ofFamily[name], s)
			}
		}
	}
	return func(from origin) []*story {
		if stories := ofStream[from.stream]; stories != nil {
			return stories
		}
		if stories := ofFamily[families[from.file]]; stories != nil {
			return stories
		}
		return all
	}
}
