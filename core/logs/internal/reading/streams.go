package reading

import (
	"maps"
	"slices"
	"sort"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// Stream is a part of a file whose lines have the same writer in their prefix and whose time
// does not jump back. Usually that is the log of one member.
type Stream struct {
	File      int
	Index     int
	Writer    string // the host, pod or container named in the lines' prefix; empty if unknown
	key       string // see streamKey
	Program   record.Program
	group     string // see record.Record.Group
	role      string // the kind of Dgraph server that wrote the stream; may be empty
	Processes []Process
	Mixed     bool // several members wrote the stream, so lines without a member id cannot be attributed

	bordersJump  bool // time jumps back just before or after the stream, and no prefix shows that the writer is the same
	HidesWriters bool // the stream is mixed, and has a non-routine fact without a member id
	HidesStops   bool // the stream is mixed, and a fact without a member id shows a process ending

	Now          record.Time                // the time of the last record
	Zone         record.Time                // the offset of the stream's time zone from UTC
	Zoned        bool                       // the lines state their time zone
	noYear       bool                       // the timestamps have no year
	setBack      record.Time                // by how much the local clock has been put back, at the end of daylight saving time
	pendingStart startLine                  // the first line of a process that may be starting
	preamble     startLine                  // the first line after the last silence, if no line since has a fact
	Latest       [fact.KindCount]*fact.Fact // the last fact of each kind
}

// backwardJumpMax is how far time may jump back within a stream: clocks are corrected, and lines with
// whole seconds are mixed with exact ones.
const backwardJumpMax = 2 * record.Second

// jumpsBack reports whether a record is so much older than the stream's last one that it must belong to
// another log, concatenated into the same file.
func (s *Stream) jumpsBack(r *record.Record) bool {
	return r.At != 0 && !r.NoYear && s.recordTime(r) < s.Now-backwardJumpMax
}

// recordTime returns the time of a record, in UTC if its zone is known. It fills in a missing year and applies
// s.setBack.
func (s *Stream) recordTime(r *record.Record) record.Time {
	at := r.At - r.Zone
	switch {
	case r.NoYear && s.Now > 0:
		at = withNearestYear(at, s.Now)
	case r.NoYear: // Start near leapDay, so that a 29 February in the log is valid.
		at = withNearestYear(at, leapDay)
	}
	if !r.Zoned {
		at += s.setBack
	}
	return at
}

// withNearestYear changes the year of a time so that it is as close as possible to the time near.
func withNearestYear(at, near record.Time) record.Time {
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

// advance updates the stream's time and processes with a record.
func (s *Stream) advance(r *record.Record, kind fact.Kind) {
	before := s.Now
	at := s.recordTime(r)
	switch {
	case r.At == 0:
		at = s.Now
	case at < s.Now && r.Coarse:
		at = s.Now // the timestamp lacks a fraction, and the line cannot be older than the previous one
	}
	s.noYear = s.noYear || r.NoYear && before == 0
	s.Now = at
	if r.Zoned {
		s.Zone, s.Zoned = r.Zone, true
	}
	s.trackProcess(startLine{kind: kind, at: at, before: before, line: r.Line})
}

// memberSets has a set of members for each key.
type memberSets[K comparable] map[K]map[fact.ID]bool

func (m memberSets[K]) add(key K, id fact.ID) {
	if m[key] == nil {
		m[key] = map[fact.ID]bool{}
	}
	m[key][id] = true
}

// assignWriters infers the member that wrote each line that does not name its writer.
func (r *Logs) assignWriters() {
	r.findMixedStreams()
	ofProcess, ofStream, ofFile, ofRotation := memberSets[*Process]{}, memberSets[int]{}, memberSets[int]{}, memberSets[string]{}
	for f := range r.Facts {
		if f.Member != 0 && !f.Kind.IsSecondary() {
			file := r.Streams[f.Stream].File
			ofProcess.add(r.ProcessOf(f), f.Member)
			ofStream.add(f.Stream, f.Member)
			ofFile.add(file, f.Member)
			ofRotation.add(r.Files[file].Rotation, f.Member)
		}
	}
	prefixes := make([]int, len(r.Files)) // for each file, the number of streams that have a Writer
	for _, s := range r.Streams {
		if s.Writer != "" {
			prefixes[s.File]++
		}
	}
	byName := r.membersByName(ofProcess)
	for _, s := range r.Streams {
		for i := range s.Processes {
			p := &s.Processes[i]
			p.HasOwnID = len(ofProcess[p]) == 1
			p.Member = soleMember(ofProcess[p], byName[p.Name], ofStream[s.Index], ofFile[s.File], ofRotation[r.Files[s.File].Rotation])
			sharesFile := s.bordersJump || prefixes[s.File] > 1 && s.Writer != ""
			if len(ofStream[s.Index]) == 0 && sharesFile { // The ids in its file may be those of other members.
				p.Member = soleMember(byName[p.Name])
			}
		}
		isIdentified := slices.ContainsFunc(s.Processes, func(p Process) bool { return p.HasOwnID || p.Name != "" })
		s.Mixed = s.Mixed || s.bordersJump && !isIdentified
	}
	for f := range r.Facts {
		if f.Member == 0 {
			if s := r.Streams[f.Stream]; !s.Mixed {
				f.Member = r.ProcessOf(f).Member
			} else {
				s.noteUnattributed(f)
			}
		}
	}
}

// membersByName maps member names to ids, omitting names that several members share. It is needed because a process
// that fails early logs its name but no id. writers holds the ids that each process has logged.
func (r *Logs) membersByName(writers memberSets[*Process]) memberSets[string] {
	all := memberSets[string]{}
	add := func(name string, id fact.ID) {
		if name != "" && name != "default" && id != 0 {
			all.add(name, id)
		}
	}
	names := map[string]string{} // keyed by peer URL
	for f := range r.Facts {
		switch f.Kind {
		case fact.Named, fact.InitialCluster:
			for pair := range strings.SplitSeq(f.Text[strings.IndexByte(f.Text, '\n')+1:], ",") {
				if name, url, is := strings.Cut(pair, "="); is {
					names[url] = name
				}
			}
			p := r.ProcessOf(f)
			add(p.Name, soleMember(writers[p]))
		case fact.Published:
			add(f.Text, f.Member)
		}
	}
	for f := range r.Facts {
		if f.Kind == fact.AddedMember {
			add(names[strings.Trim(f.Text, `[]"`)], f.Peer)
		}
	}
	maps.DeleteFunc(all, func(_ string, ids map[fact.ID]bool) bool { return len(ids) > 1 })
	return all
}

// FileWriters returns the member that wrote each file, or 0 if there are several.
func (r *Logs) FileWriters() []fact.ID {
	all := memberSets[int]{}
	for _, s := range r.Streams {
		for _, proc := range s.Processes {
			all.add(s.File, proc.Member)
		}
	}
	writers := make([]fact.ID, len(r.Files))
	for i, ids := range all {
		writers[i] = soleMember(ids)
	}
	return writers
}

// soleMember returns the only member of the first set that is not empty. It returns 0 if that set has
// several.
func soleMember(sets ...map[fact.ID]bool) fact.ID {
	for _, ids := range sets {
		if len(ids) > 1 {
			return 0
		}
		for id := range ids {
			return id
		}
	}
	return 0
}

// processAt returns the index of the process that a line belongs to.
func (s *Stream) processAt(line int) int {
	i := sort.Search(len(s.Processes), func(i int) bool { return s.Processes[i].FirstLine > line })
	return max(i-1, 0)
}
