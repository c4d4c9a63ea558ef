package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// story is what happened in one cluster.
type story struct {
	reader  *Reader
	members []*member // by name
	byID    map[fact.ID]*member
	facts   []*fact.Fact // by time
	asides  []*fact.Fact // in the order of reading
	sources map[int]bool // indexes of the files that they are from
	start   record.Time  // of the first fact
	end     record.Time  // of the last line

	zone  record.Time // what the clock of the logs is ahead of UTC
	zoned bool        // the logs say so

	patience  record.Time // the election timeout that a log named last, else etcd's default
	elections []*election // by term
	reigns    []*reign    // by term
	absences  []*absence  // by time
	lonely    []*lonely   // by time
	makeups   []makeup    // by time
	margins   []margin    // by time
	gaps      []*gap      // by time
	outages   []*outage   // by time

	unexplained unexplained
	worries     bool // it is told only because the logs have worrying lines
}

// member is a member of the cluster, also one whose own log is missing.
type member struct {
	id     fact.ID
	name   string
	own    []*fact.Fact // what its own log says, by time
	runs   []run        // of its processes, if its log shows them
	logged bool         // there is a log of it

	complaints []*fact.Fact // what the others say about its connections, by time

	ahead  record.Time // what its clock was ahead of the others
	within record.Time // how exactly that is known
}

// usualPatience is etcd's default election timeout.
const usualPatience = record.Second

// stories groups the facts by cluster and finds out what happened in each, by time. It corrects the
// times of the facts, so it does its work only once.
func (r *Reader) stories() []*story {
	if r.told != nil {
		return r.told
	}
	r.alignYears()
	r.alignParts()
	r.owners()
	all := r.clusters()
	r.told = all
	for _, s := range all {
		s.dropCopies()
		s.name()
		s.alignClocks()
		s.findElections()
		s.findReigns()
		s.findMakeups()
		s.findAbsences()
		s.findMargins()
		s.findLonely()
		s.findGaps()
		s.findOutages()
	}
	slices.SortStableFunc(all, func(a, b *story) int { return cmp.Compare(a.start, b.start) })
	r.findUnexplained()
	return r.told
}

func (r *Reader) newStory() *story {
	return &story{reader: r, byID: map[fact.ID]*member{}, sources: map[int]bool{}, patience: usualPatience}
}

// clusters puts members that know each other into one story.
func (r *Reader) clusters() []*story {
	parent := map[fact.ID]fact.ID{}
	var root func(id fact.ID) fact.ID
	root = func(id fact.ID) fact.ID {
		if p, known := parent[id]; known && p != id {
			parent[id] = root(p)
			return parent[id]
		}
		parent[id] = id
		return id
	}
	join := func(a, b fact.ID) {
		if a != 0 && b != 0 {
			parent[root(a)] = root(b)
		}
	}
	ofStream := make([]fact.ID, len(r.streams))
	for f := range r.facts {
		if f.Kind.IsAside() {
			continue
		}
		anyone := cmp.Or(f.Member, f.Peer)
		join(anyone, f.Peer)
		for _, id := range f.Voters {
			join(anyone, id)
		}
		for _, id := range f.Learners {
			join(anyone, id)
		}
		ofStream[f.Stream] = cmp.Or(ofStream[f.Stream], anyone)
	}
	var all []*story
	byRoot := map[fact.ID]*story{}
	var asides []*fact.Fact
	for f := range r.facts {
		id := cmp.Or(f.Member, f.Peer, ofStream[f.Stream])
		if id == 0 || f.Kind.IsAside() {
			asides = append(asides, f)
			continue
		}
		s := byRoot[root(id)]
		if s == nil {
			s = r.newStory()
			byRoot[root(id)] = s
			all = append(all, s)
		}
		s.add(f)
	}
	for _, f := range asides {
		if s := byRoot[root(cmp.Or(f.Member, f.Peer, ofStream[f.Stream]))]; s != nil {
			s.asides = append(s.asides, f)
		} else { // nothing says which cluster the line belongs to
			r.orphans = append(r.orphans, f)
		}
	}
	for _, stream := range r.streams {
		if s := byRoot[root(ofStream[stream.index])]; s != nil {
			s.sources[stream.file] = true
			if stream.zoned && !s.zoned {
				s.zone, s.zoned = stream.zone, true
			}
		}
		for _, run := range stream.runs {
			if run.member != 0 && !stream.mixed {
				m := byRoot[root(run.member)].member(run.member)
				m.runs = append(m.runs, run)
			}
		}
	}
	return all
}

// add adds a fact and the members that it names.
func (s *story) add(f *fact.Fact) {
	s.facts = append(s.facts, f)
	if m := s.member(f.Member); m != nil {
		m.own, m.logged = append(m.own, f), true
	}
	s.member(f.Peer)
	for _, id := range f.Voters {
		s.member(id)
	}
	for _, id := range f.Learners {
		s.member(id)
	}
	if (f.Kind == fact.Named || f.Kind == fact.Patience) && f.Took > 0 {
		s.patience = f.Took
	}
}

// member returns a member by its id, nil for 0.
func (s *story) member(id fact.ID) *member {
	if id == 0 {
		return nil
	}
	m := s.byID[id]
	if m == nil {
		m = &member{id: id}
		s.byID[id] = m
		s.members = append(s.members, m)
	}
	return m
}

// between returns the facts from one moment to another, both included. They must be sorted.
// Logs can be long, so nothing may look through all facts for each event.
func between(facts []*fact.Fact, from, to record.Time) []*fact.Fact {
	return within(facts, from, to, func(f *fact.Fact) record.Time { return f.At })
}

// within returns the part of a list from one moment to another, both included. It must be sorted by time.
func within[E any](all []E, from, to record.Time, timeOf func(E) record.Time) []E {
	byTime := func(e E, at record.Time) int { return cmp.Compare(timeOf(e), at) }
	first, _ := slices.BinarySearchFunc(all, from, byTime)
	last, _ := slices.BinarySearchFunc(all, to+1, byTime)
	return all[first:max(first, last)]
}

// sort puts everything in order of time, after the clocks have been aligned.
func (s *story) sort() {
	order := s.reader.fileOrder()
	byTime := func(a, b *fact.Fact) int {
		if a.At == b.At {
			return cmp.Compare(order[s.reader.streams[a.Stream].file], order[s.reader.streams[b.Stream].file])
		}
		return cmp.Compare(a.At, b.At)
	}
	slices.SortStableFunc(s.facts, byTime)
	for _, m := range s.members {
		slices.SortStableFunc(m.own, byTime)
		slices.SortStableFunc(m.runs, func(a, b run) int { return cmp.Compare(a.from, b.from) })
		for _, run := range m.runs {
			s.end = max(s.end, run.to)
		}
	}
	if len(s.facts) > 0 {
		s.start = s.facts[0].At
		s.end = max(s.end, s.facts[len(s.facts)-1].At)
	}
}
