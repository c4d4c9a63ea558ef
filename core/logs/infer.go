package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// analysis holds the facts of one cluster and everything that is inferred from them.
type analysis struct {
	timing

	reader     *logSet
	neighbours []*analysis // all clusters in the same logs, with this one
	members    []*member   // sorted by name
	byID       map[fact.ID]*member
	facts      []*fact.Fact // sorted by time
	secondary  []*fact.Fact // facts that are harmless or only symptoms of others, in the order they were read
	sources    map[int]bool // the set of files that the facts came from, as indexes in Logs.files
	start      record.Time  // the time of the first fact
	end        record.Time  // the time of the last line

	mixedFiles []int // the files that hide who wrote some of their lines, as indexes in Logs.files
	hidesStops bool  // such a line shows the end of a process

	groupRank        int // the place of a raft group among those of its logs, the most troubled first; 0 for a cluster of etcd
	omittedGroups    int // of the first group: the number of groups without a report
	leaderlessGroups int // how many of those end with a campaign

	zone  record.Time // the offset of the logs' times from UTC
	zoned bool        // the logs state their time zone

	preVote     bool                // the logs show a pre-vote
	knowsVoters bool                // the logs show all voters, so that a majority can be counted
	elections   []*election         // sorted by term
	leaderships []*leadership       // sorted by term
	absences    []*absence          // sorted by time
	pauses      []*fact.Fact        // the first line after each pause of a member, sorted by time
	leaderless  []*leaderlessPeriod // sorted by time
	memberships []membership        // sorted by time
	margins     []quorumMargin      // sorted by time
	gaps        []*leaderGap        // sorted by time
	final       *leadership         // the leadership that lasts until the logs end; nil if there is none, or the logs cannot tell
	shutdown    []*absence          // the planned stops with which the logs end, sorted by time
	outages     []*outage           // sorted by time

	campaigns    []*campaign
	addition     *addition // nil unless a new voter cost the majority
	lifelines    []*lifeline
	unattributed []*fact.Fact // the facts of writers without an id that may belong to this cluster

	signs       []*fact.Fact // the lines that show a known cause, and that nothing above accounts for
	unexplained unexplainedLines
	isExcerpt   bool // the cluster gets a report only because etcd wrote the lines
}

// analyse infers what happened in the cluster. Each step builds on the earlier ones.
func (an *analysis) analyse(orphans []*fact.Fact) {
	an.dropDuplicates()
	namer{an}.nameMembers(orphans)
	namer{an}.adoptProgram()
	clockAligner{an}.alignClocks()
	leaderFinder{an}.findElections()
	leaderFinder{an}.findLeaderships()
	membershipFinder{an}.findMemberships()
	if an.hidesStops { // The other steps would take a planned stop for a failure, or blame the wrong member.
		an.joinProcesses()
		an.findQuorumMargins()
		leaderFinder{an}.findLateStarts()
		an.findOutages()
		return
	}
	an.findPauses()
	absenceFinder{an}.findAbsences()
	an.findQuorumMargins()
	an.findLeaderlessPeriods()
	leaderFinder{an}.findLateStarts()
	gapFinder{an}.findGaps()
	an.findShutdown()
	an.final = an.findFinalLeadership()
	an.findOutages()
	campaignFinder{analysis: an, failed: an.failedConnections()}.findCampaigns()
	an.findCostlyAddition()
}

// isReportable reports whether there is anything to report. A member's name in another program's log is not enough.
func (an *analysis) isReportable() bool {
	events := len(an.leaderships) + len(an.elections) + len(an.absences) + len(an.campaigns)
	return events > 0 || len(an.facts) > 3 || an.isExcerpt
}

func newAnalysis(logs *logSet) *analysis {
	return &analysis{
		reader:  logs,
		timing:  timing{defaultElectionTimeout},
		byID:    map[fact.ID]*member{},
		sources: map[int]bool{},
	}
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
