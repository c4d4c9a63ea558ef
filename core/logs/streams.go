package logs

import (
	"maps"
	"sort"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// stream is a part of a file whose lines have the same writer in their prefix and whose time
// does not jump back. Usually that is the log of one member.
type stream struct {
	file   int
	index  int
	writer string // host, pod or container; empty: unknown
	runs   []run
	mixed  bool // several members wrote it, so lines without an id have no known writer

	now    record.Time            // of the last record
	zone   record.Time            // what its clock is ahead of UTC
	zoned  bool                   // the lines say so
	noYear bool                   // its times have no year
	opens  opening                // of a process that may be starting
	latest [fact.Kinds]*fact.Fact // by kind
}

// backMax is how far time may jump back within a stream: clocks are corrected, and lines
// with whole seconds stand between exact ones.
const backMax = 2 * record.Second

// jumpsBack reports whether a record must belong to another log that was appended.
func (s *stream) jumpsBack(r *record.Record) bool {
	return r.At != 0 && !r.NoYear && s.timeOf(r) < s.now-backMax
}

// timeOf returns the time of a record in UTC if its zone is known.
func (s *stream) timeOf(r *record.Record) record.Time {
	at := r.At - r.Zone
	if r.NoYear && s.now > 0 {
		return withYearOf(at, s.now)
	}
	return at
}

// withYearOf puts a time without a year into the year that brings it closest to another.
func withYearOf(at, near record.Time) record.Time {
	_, month, day, clock := at.Civil()
	year, _, _, _ := near.Civil()
	best := record.Date(year, month, day, clock)
	for _, y := range []int{year - 1, year + 1} {
		if other := record.Date(y, month, day, clock); (other - near).Abs() < (best - near).Abs() {
			best = other
		}
	}
	return best
}

// see follows the time and the processes of the stream.
func (s *stream) see(r *record.Record, kind fact.Kind) {
	before := s.now
	at := s.timeOf(r)
	switch {
	case r.At == 0:
		at = s.now
	case at < s.now && r.Coarse:
		at = s.now // its fraction is unknown, but its place in the file is not
	}
	s.noYear = s.noYear || r.NoYear && before == 0
	s.now = at
	if r.Zoned {
		s.zone, s.zoned = r.Zone, true
	}
	s.follow(opening{kind: kind, at: at, before: before, line: r.Line})
}

// owners finds out who wrote the lines that do not name their writer.
func (r *Reader) owners() {
	writers := make([]map[fact.ID]bool, 0, len(r.streams)) // of each run, in the order of the streams
	first := make([]int, len(r.streams))                   // the first run of a stream in writers
	ofFile := make([]map[fact.ID]bool, len(r.files))
	ofFamily := make([]map[fact.ID]bool, len(r.files)) // of a file and its older parts
	for i, s := range r.streams {
		first[i] = len(writers)
		for range s.runs {
			writers = append(writers, map[fact.ID]bool{})
		}
	}
	for f := range r.facts {
		if f.Member != 0 && !f.Kind.IsAside() {
			s := r.streams[f.Stream]
			writers[first[f.Stream]+s.runOf(f.Line)][f.Member] = true
			if ofFile[s.file] == nil {
				ofFile[s.file] = map[fact.ID]bool{}
			}
			ofFile[s.file][f.Member] = true
		}
	}
	families := map[string]map[fact.ID]bool{}
	for i, f := range r.files {
		name := family(f.name)
		if families[name] == nil {
			families[name] = map[fact.ID]bool{}
		}
		ofFamily[i] = families[name]
		maps.Copy(ofFamily[i], ofFile[i])
	}
	for i, s := range r.streams {
		of := writers[first[i] : first[i]+len(s.runs)]
		all := map[fact.ID]bool{}
		for _, ids := range of {
			s.mixed = s.mixed || len(ids) > 1
			maps.Copy(all, ids)
		}
		for j := range s.runs {
			s.runs[j].member = only(of[j], all, ofFile[s.file], ofFamily[s.file])
		}
	}
	for f := range r.facts {
		if f.Member == 0 {
			if s := r.streams[f.Stream]; !s.mixed {
				f.Member = s.runs[s.runOf(f.Line)].member
			}
		}
	}
}

// writers returns the member that has written each file, 0 if there are several.
func (r *Reader) writers() []fact.ID {
	all := make([]map[fact.ID]bool, len(r.files))
	for i := range all {
		all[i] = map[fact.ID]bool{}
	}
	for _, s := range r.streams {
		for _, run := range s.runs {
			all[s.file][run.member] = true
		}
	}
	writers := make([]fact.ID, len(all))
	for i, ids := range all {
		writers[i] = only(ids)
	}
	return writers
}

// only returns the member of the first set that is not empty, if that set has no other.
func only(sets ...map[fact.ID]bool) fact.ID {
	for _, ids := range sets {
		if len(ids) == 1 {
			for id := range ids {
				return id
			}
		}
		if len(ids) > 1 {
			return 0
		}
	}
	return 0
}

// runOf returns the index of the run that a line belongs to.
func (s *stream) runOf(line int) int {
	i := sort.Search(len(s.runs), func(i int) bool { return s.runs[i].first > line })
	return max(i-1, 0)
}
