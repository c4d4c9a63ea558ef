package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// analysis holds the facts of one cluster and everything that is inferred from them.
type analysis struct {
	reader    *Reader
	members   []*member // by name
	byID      map[fact.ID]*member
	facts     []*fact.Fact // by time
	secondary []*fact.Fact // in the order of reading
	sources   map[int]bool // the indexes of the files that the facts are from
	start     record.Time  // the time of the first fact
	end       record.Time  // the time of the last line

	zone  record.Time // the offset of the logs' times from UTC
	zoned bool        // the logs state their zone

	electionTimeout record.Time         // the election timeout that a log named last, else etcd's default
	elections       []*election         // by term
	leaderships     []*leadership       // by term
	absences        []*absence          // by time
	leaderless      []*leaderlessPeriod // by time
	memberships     []membership        // by time
	margins         []quorumMargin      // by time
	gaps            []*leaderGap        // by time
	outages         []*outage           // by time

	unexplained  unexplainedLines
	onlyWarnings bool // it is reported only because the logs have warnings
}

// member is a member of the cluster, even if its own log is missing.
type member struct {
	id        fact.ID
	name      string
	facts     []*fact.Fact // the facts of its own log, by time
	processes []process    // its processes, if its log shows them
	hasLog    bool         // its own log was read

	peerReports []*fact.Fact // the other members' facts about their connections to it, by time

	clockOffset record.Time // how far its clock was ahead of the others
	clockError  record.Time // the uncertainty of clockOffset
}

// defaultElectionTimeout is etcd's default election timeout.
const defaultElectionTimeout = record.Second

// analyse groups the facts by cluster and analyses each cluster. The result is sorted by time. It is
// cached, because the analysis corrects the facts' times in place.
func (r *Reader) analyse() []*analysis {
	if r.analyses != nil {
		return r.analyses
	}
	r.alignYears()
	r.alignParts()
	r.assignWriters()
	all := r.groupByCluster()
	r.analyses = all
	for _, s := range all {
		s.dropDuplicates()
		s.nameMembers()
		s.alignClocks()
		s.findElections()
		s.findLeaderships()
		s.findMemberships()
		s.findAbsences()
		s.findQuorumMargins()
		s.findLeaderlessPeriods()
		s.findGaps()
		s.findOutages()
	}
	slices.SortStableFunc(all, func(a, b *analysis) int { return cmp.Compare(a.start, b.start) })
	r.findUnexplained()
	return r.analyses
}

func (r *Reader) newAnalysis() *analysis {
	return &analysis{reader: r, byID: map[fact.ID]*member{}, sources: map[int]bool{}, electionTimeout: defaultElectionTimeout}
}

// groupByCluster makes one analysis for each group of members that mention each other (union-find).
func (r *Reader) groupByCluster() []*analysis {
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
		if f.Kind.IsSecondary() {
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
	var all []*analysis
	byRoot := map[fact.ID]*analysis{}
	var secondary []*fact.Fact
	for f := range r.facts {
		id := cmp.Or(f.Member, f.Peer, ofStream[f.Stream])
		if id == 0 || f.Kind.IsSecondary() {
			secondary = append(secondary, f)
			continue
		}
		s := byRoot[root(id)]
		if s == nil {
			s = r.newAnalysis()
			byRoot[root(id)] = s
			all = append(all, s)
		}
		s.add(f)
	}
	for _, f := range secondary {
		if s := byRoot[root(cmp.Or(f.Member, f.Peer, ofStream[f.Stream]))]; s != nil {
			s.secondary = append(s.secondary, f)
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
		for _, proc := range stream.processes {
			if proc.member != 0 && !stream.mixed {
				m := byRoot[root(proc.member)].member(proc.member)
				m.processes = append(m.processes, proc)
			}
		}
	}
	return all
}

// add adds a fact and the members that it names.
func (an *analysis) add(f *fact.Fact) {
	an.facts = append(an.facts, f)
	if m := an.member(f.Member); m != nil {
		m.facts, m.hasLog = append(m.facts, f), true
	}
	an.member(f.Peer)
	for _, id := range f.Voters {
		an.member(id)
	}
	for _, id := range f.Learners {
		an.member(id)
	}
	if (f.Kind == fact.Named || f.Kind == fact.ElectionTimeout) && f.Took > 0 {
		an.electionTimeout = f.Took
	}
}

// member returns a member by its id, nil for 0.
func (an *analysis) member(id fact.ID) *member {
	if id == 0 {
		return nil
	}
	m := an.byID[id]
	if m == nil {
		m = &member{id: id}
		an.byID[id] = m
		an.members = append(an.members, m)
	}
	return m
}

// factsBetween returns the facts from one time to another, both included. They must be sorted. It uses
// binary search, because logs can be long.
func factsBetween(facts []*fact.Fact, from, to record.Time) []*fact.Fact {
	return sliceBetween(facts, from, to, func(f *fact.Fact) record.Time { return f.At })
}

// sliceBetween returns the part of a list from one time to another, both included. The list must be
// sorted by time.
func sliceBetween[E any](all []E, from, to record.Time, timeOf func(E) record.Time) []E {
	byTime := func(e E, at record.Time) int { return cmp.Compare(timeOf(e), at) }
	first, _ := slices.BinarySearchFunc(all, from, byTime)
	last, _ := slices.BinarySearchFunc(all, to+1, byTime)
	return all[first:max(first, last)]
}

// sort puts everything in order of time, after the clocks have been aligned.
func (an *analysis) sort() {
	order := an.reader.fileOrder()
	byTime := func(a, b *fact.Fact) int {
		if a.At == b.At {
			return cmp.Compare(order[an.reader.streams[a.Stream].file], order[an.reader.streams[b.Stream].file])
		}
		return cmp.Compare(a.At, b.At)
	}
	slices.SortStableFunc(an.facts, byTime)
	for _, m := range an.members {
		slices.SortStableFunc(m.facts, byTime)
		slices.SortStableFunc(m.processes, func(a, b process) int { return cmp.Compare(a.from, b.from) })
		for _, proc := range m.processes {
			an.end = max(an.end, proc.to)
		}
	}
	if len(an.facts) > 0 {
		an.start = an.facts[0].At
		an.end = max(an.end, an.facts[len(an.facts)-1].At)
	}
}
