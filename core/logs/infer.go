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
	members   []*member // sorted by name
	byID      map[fact.ID]*member
	facts     []*fact.Fact // sorted by time
	secondary []*fact.Fact // facts that are harmless or only symptoms of others, in the order they were read
	sources   map[int]bool // the set of files that the facts came from, as indexes in Reader.files
	start     record.Time  // the time of the first fact
	end       record.Time  // the time of the last line

	mixedFiles []int // the files that hide who wrote some of their lines, as indexes in Reader.files
	hidesStops bool  // such a line shows the end of a process

	groupRank int // the place of a raft group among those of its logs, the most troubled first; 0 for a cluster of etcd

	zone  record.Time // the offset of the logs' times from UTC
	zoned bool        // the logs state their time zone

	electionTimeout record.Time         // the election timeout that the logs state last, or else etcd's default
	preVote         bool                // the logs show a pre-vote
	knowsVoters     bool                // the logs show all voters, so that a majority can be counted
	elections       []*election         // sorted by term
	leaderships     []*leadership       // sorted by term
	absences        []*absence          // sorted by time
	pauses          []*fact.Fact        // the first line after each pause of a member, sorted by time
	leaderless      []*leaderlessPeriod // sorted by time
	memberships     []membership        // sorted by time
	margins         []quorumMargin      // sorted by time
	gaps            []*leaderGap        // sorted by time
	final           *leadership         // see finalLeadership
	shutdown        []*absence          // the planned stops with which the logs end, sorted by time
	outages         []*outage           // sorted by time

	campaigns      []*campaign
	failedByWriter map[fact.ID][]*fact.Fact // the cached result of failedConnections
	addition       *addition                // nil unless a new voter cost the majority
	lifelines      []*lifeline
	unattributed   []*fact.Fact // the facts of writers without an id that may belong to this cluster

	signs       []*fact.Fact // the lines that show a known cause, and that nothing above accounts for
	unexplained unexplainedLines
	isExcerpt   bool // the cluster gets a report only because etcd wrote the lines
}

// member holds what the logs show about one etcd member, whose own log may be missing.
type member struct {
	id        fact.ID
	name      string
	ownName   string       // the name that the member has in etcd; empty if unknown
	numbered  bool         // the lines give it no name, so it is called S1, S2 or the like
	address   string       // the host and port of its peer URL; empty if unknown
	facts     []*fact.Fact // the facts from the member's own log, sorted by time
	processes []process    // the member's etcd processes, as far as its log shows them
	ownServer bool         // its program shares only the raft library with etcd
	hasLog    bool         // the member's own log is among those that were read

	peerReports []*fact.Fact // the facts that other members logged about their connections to this one, sorted by time

	isNew  bool        // the logs show the member's first start, and that it joined its peers
	joined record.Time // the time of that start

	clockOffset record.Time // how far the member's clock was ahead of the other members' clocks
	clockError  record.Time // the uncertainty of clockOffset
}

// hasServerLines reports whether a member's log has more than the lines of raft, which say nothing about a follower that stops.
func (m *member) hasServerLines() bool {
	return slices.ContainsFunc(m.facts, func(f *fact.Fact) bool { return !f.Kind.IsFromRaft() })
}

// defaultElectionTimeout is etcd's default election timeout.
const defaultElectionTimeout = record.Second

// analyse groups the facts by cluster and analyses each cluster. The result is sorted by time. It is
// cached, because the analysis corrects the facts' times in place.
func (r *Reader) analyse() []*analysis {
	if r.analyses != nil {
		return r.analyses
	}
	r.alignDaylightSaving()
	r.alignYears()
	r.alignRotatedFiles()
	r.qualifyIDs()
	r.assignWriters()
	r.setAsideFounders()
	all := r.selectGroups(r.groupByCluster())
	r.analyses = all
	for _, s := range all {
		s.dropDuplicates()
		s.nameMembers()
		s.adoptProgram()
		s.alignClocks()
		s.findElections()
		s.findLeaderships()
		s.findMemberships()
		if s.hidesStops { // The remaining steps would take a planned stop for a failure, or blame the wrong member.
			s.findQuorumMargins()
			s.findLateStarts()
			s.findOutages()
			continue
		}
		s.findPauses()
		s.findAbsences()
		s.findQuorumMargins()
		s.findLeaderlessPeriods()
		s.findLateStarts()
		s.findGaps()
		s.findShutdown()
		s.final = s.findFinalLeadership()
		s.findOutages()
		s.findCampaigns()
		s.findCostlyAddition()
	}
	slices.SortStableFunc(all, func(a, b *analysis) int {
		return cmp.Or(cmp.Compare(a.groupRank, b.groupRank), cmp.Compare(a.start, b.start))
	})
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
		anchor := cmp.Or(f.Member, f.Peer)
		join(anchor, f.Peer)
		if f.Kind == fact.ChangedLeader {
			join(anchor, f.Other)
		}
		for _, id := range f.Voters {
			join(anchor, id)
		}
		for _, id := range f.Learners {
			join(anchor, id)
		}
		ofStream[f.Stream] = cmp.Or(ofStream[f.Stream], anchor)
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
		} else { // the line cannot be attributed to any cluster
			r.orphans = append(r.orphans, f)
		}
	}
	for _, stream := range r.streams {
		if s := byRoot[root(ofStream[stream.index])]; s != nil {
			s.sources[stream.file] = true
			if stream.processes[len(stream.processes)-1].member == 0 { // No member's process tells when this log ends.
				s.end = max(s.end, stream.now)
			}
			if stream.zoned && !s.zoned {
				s.zone, s.zoned = stream.zone, true
			}
		}
		for _, proc := range stream.processes {
			if s := byRoot[root(proc.member)]; s != nil && proc.member != 0 && !stream.mixed {
				m := s.member(proc.member)
				m.processes = append(m.processes, proc)
			}
		}
	}
	return all
}

// add adds a fact and the members that it names.
func (an *analysis) add(f *fact.Fact) {
	an.facts = append(an.facts, f)
	an.noteMixing(an.reader.streams[f.Stream])
	if m := an.member(f.Member); m != nil {
		m.facts, m.hasLog = append(m.facts, f), true
	}
	an.member(f.Peer)
	an.preVote = an.preVote || f.PreVote || f.Kind == fact.BecamePreCandidate
	if f.Kind == fact.ChangedLeader {
		an.member(f.Other) // the old leader, which no other line may name
	}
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

// member returns the member with the given id, and creates it if it is new. It returns nil for id 0.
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

// factsBetween returns the facts whose times are in [from, to]. facts must be sorted by time.
func factsBetween(facts []*fact.Fact, from, to record.Time) []*fact.Fact {
	return sliceBetween(facts, from, to, func(f *fact.Fact) record.Time { return f.At })
}

// sliceBetween returns the elements whose times are in [from, to], using binary search. The list must be
// sorted by time.
func sliceBetween[E any](all []E, from, to record.Time, timeOf func(E) record.Time) []E {
	byTime := func(e E, at record.Time) int { return cmp.Compare(timeOf(e), at) }
	first, _ := slices.BinarySearchFunc(all, from, byTime)
	last, _ := slices.BinarySearchFunc(all, to+1, byTime)
	return all[first:max(first, last)]
}

// sort sorts the facts and processes by time, and sets start and end. The clocks must have been aligned.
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
		timed := slices.IndexFunc(an.facts, func(f *fact.Fact) bool { return f.At != 0 }) // A log may begin with a panic, which has no time.
		an.start = an.facts[max(timed, 0)].At
		an.end = max(an.end, an.facts[len(an.facts)-1].At)
	}
}
