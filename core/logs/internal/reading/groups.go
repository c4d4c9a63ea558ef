package reading

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// RaftGroup is a raft group of a program other than etcd. Such a program may run many groups in one process, and number
// the members of each group from 1.
type RaftGroup struct {
	Program record.Program
	Name    string // a Fabric channel, a CockroachDB range, or Dgraph's "zero" or "alpha"; may be empty
	serial  int    // tells groups without a name apart
}

// groupStore keeps the raft groups of other programs apart.
type groupStore struct {
	terms   []termRange // the terms seen in each group of record.OldDgraph; see groupByTerm
	current int         // the index in terms of the last line's group
	Streams int         // the number of streams that were made for groups
	Skipped int         // the number of lines ignored because of groupStreamsMax
	key     []byte
}

type termRange struct{ from, to uint64 }

// Limits for programs with many groups. A node of CockroachDB has tens of thousands.
const (
	groupStreamsMax    = 20_000
	termRangesMax      = 16
	groupNameBytesMax  = 100
	memberNumberBits   = 32 // a qualified id has the member's number in its low bits, and the group above them
	MemberNumbersLimit = 1 << memberNumberBits
)

// streamKey returns the key of a record's stream in writers. There is one stream for each pair of writer and raft
// group. If there are too many groups, it clears the record's fact f.
func (g *groupStore) streamKey(rec *record.Record, f *fact.Fact, writers map[string]*Stream) (key, group string) {
	if rec.Program == record.Etcd {
		return rec.Writer, ""
	}
	g.key = append(append(g.key[:0], rec.Writer...), '\n', byte(rec.Program))
	switch {
	case rec.Program == record.OldDgraph:
		g.key = append(g.key, 'a'+byte(g.groupByTerm(f)))
	case f.Kind != fact.None || rec.Program != record.Cockroach:
		g.key = append(g.key, rec.Group[:min(len(rec.Group), groupNameBytesMax)]...)
	}
	if s := writers[string(g.key)]; s != nil {
		return s.key, s.group
	}
	if g.Streams >= groupStreamsMax && rec.Program != record.OldDgraph && len(g.key) > len(rec.Writer)+2 {
		g.Skipped++
		*f = fact.Fact{Count: 1, At: f.At, Line: f.Line}
		return string(g.key[:len(rec.Writer)+2]), ""
	}
	g.Streams++
	key = string(g.key)
	return key, key[len(rec.Writer)+2:]
}

// groupByTerm guesses the raft group of a line from its term, and returns an index into g.terms. A member's term rises
// in steps of one, except when it becomes a follower, so any other line with a distant term is from another group.
func (g *groupStore) groupByTerm(f *fact.Fact) int {
	if f.Term == 0 {
		return g.current
	}
	fits := func(t termRange) bool { return f.Term+1 >= t.from && f.Term <= t.to+1 }
	stays := len(g.terms) > 0 && (fits(g.terms[g.current]) || f.Kind == fact.BecameFollower && f.Term > g.terms[g.current].to)
	if i := slices.IndexFunc(g.terms, fits); !stays && i >= 0 {
		g.current = i
	} else if !stays && len(g.terms) < termRangesMax {
		g.current, g.terms = len(g.terms), append(g.terms, termRange{f.Term, f.Term})
	}
	t := &g.terms[g.current]
	t.from, t.to = min(t.from, f.Term), max(t.to, f.Term)
	return g.current
}

// GroupOf returns the raft group of a stream.
func (r *Logs) GroupOf(s *Stream) RaftGroup {
	switch s.Program {
	case record.OldDgraph:
		return RaftGroup{s.Program, "", int(s.group[0])}
	case record.Dgraph:
		// Alphas have ids that are unique across all their groups, so one RaftGroup is enough for all alphas.
		name := cmp.Or(s.role, s.Writer, r.Files[s.File].Name[strings.LastIndexByte(r.Files[s.File].Name, '/')+1:])
		if zero, alpha := strings.Contains(name, "zero"), strings.Contains(name, "alpha"); zero && !alpha {
			return RaftGroup{s.Program, "zero", 0}
		} else if alpha && !zero {
			return RaftGroup{s.Program, "alpha", 0}
		}
		return RaftGroup{s.Program, "", s.Index + 1}
	}
	return RaftGroup{s.Program, s.group, 0}
}

// qualifyIDs makes member ids unique across raft groups, by putting a group number into their high bits. It also
// extends each group's last process to the end of its writer's log, because a silent group has not stopped.
func (r *Logs) qualifyIDs() {
	if r.Groups.Streams == 0 {
		return
	}
	type source struct {
		file   int
		writer string // or the key of one of its streams
	}
	numbers, ends := map[RaftGroup]fact.ID{}, map[source]record.Time{}
	qualifiers, latest := make([]fact.ID, len(r.Streams)), map[source]*Stream{}
	for i, s := range r.Streams {
		if !s.Program.HasNumberedMembers() {
			continue
		}
		group, from := r.GroupOf(s), source{s.File, s.Writer}
		numbers[group] = cmp.Or(numbers[group], fact.ID(len(numbers)+1))
		qualifiers[i] = numbers[group] << memberNumberBits
		if s.Program != record.Dgraph {
			ends[from] = max(ends[from], s.Now)
			latest[source{s.File, s.key}] = s
		}
	}
	for _, s := range latest {
		if last := &s.Processes[len(s.Processes)-1]; !last.ended {
			last.To = ends[source{s.File, s.Writer}]
		}
	}
	for f := range r.Facts {
		qualify := func(id *fact.ID) {
			if *id != 0 && *id < MemberNumbersLimit {
				*id |= qualifiers[f.Stream]
			}
		}
		qualify(&f.Member)
		qualify(&f.Peer)
		qualify(&f.Other)
		for _, ids := range [...][]fact.ID{f.Voters, f.Learners} {
			for i := range ids {
				qualify(&ids[i])
			}
		}
	}
}
