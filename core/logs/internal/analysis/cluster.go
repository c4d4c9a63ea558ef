package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// Cluster holds the facts of one cluster and everything that is inferred from them.
type Cluster struct {
	Logs       *reading.Logs
	Neighbours []*Cluster // all clusters in the same logs, including this one
	Members    []*Member  // sorted by name
	ByID       map[fact.ID]*Member
	Facts      []*fact.Fact // sorted by time
	secondary  []*fact.Fact // facts that are harmless or only symptoms of others, in the order they were read
	Sources    map[int]bool // the set of files that the facts came from, as indexes in Logs.Files
	Start      record.Time  // the time of the first fact
	End        record.Time  // the time of the last line

	MixedFiles []int // the files with lines whose writer is unknown, as indexes in Logs.Files
	HidesStops bool  // one of those lines shows a process exiting

	Successor   *Cluster   // the cluster that replaced this one, as after a restore; may be nil
	predecessor *Cluster   // the last cluster that this one has replaced; may be nil
	siblings    []*Cluster // the clusters that run alongside this one, but should be one cluster with it
	survivor    *Cluster   // a working cluster, some of whose members were restored into this one; may be nil

	// For programs with many raft groups, such as CockroachDB, each group is a Cluster; see selectGroups.
	GroupRank        int // 1 for the group with the worst problems; 0 for an etcd cluster
	OmittedGroups    int // the number of groups that get no report; set only in the first group
	LeaderlessGroups int // how many of the omitted groups are still campaigning when the logs end

	ElectionTimeout record.Time // the last value in the logs, or else the program's default
	Zone            record.Time // the offset of the logs' times from UTC
	Zoned           bool        // the logs state their time zone

	PreVote     bool                // the logs show a pre-vote
	KnowsVoters bool                // the logs show all voters, so that a majority can be counted
	candidacies []*Candidacy        // sorted by term, and then by time
	Leaderships []*Leadership       // sorted by term
	Absences    []*Absence          // sorted by time
	pauses      []*fact.Fact        // the first line after each pause of a member, sorted by time
	Leaderless  []*LeaderlessPeriod // sorted by time
	Memberships []Membership        // sorted by time
	Margins     []quorumMargin      // sorted by time
	Gaps        []*LeaderGap        // sorted by time
	Final       *Leadership         // the leadership that lasts until the logs end; nil if there is none, or the logs cannot tell
	Shutdown    []*Absence          // the planned stops with which the logs end, sorted by time
	Outages     []*Outage           // sorted by time

	Campaigns    []*Campaign
	addition     *Addition // nil unless a new voter cost the majority
	lifelines    []*Lifeline
	Unattributed []*fact.Fact // the facts of writers without an id that may belong to this cluster

	Signs       []*fact.Fact // the lines that show a known cause, and that no incident explains
	Unexplained unexplainedLines
	isExcerpt   bool // there are hardly any facts, but ensureReport wants a report anyway

	Findings []*Finding // the most important first
	Causes   []string   // the ids of the findings, those of the main findings first
}

// inferEvents infers what happened in the cluster. Each step builds on the earlier ones.
func inferEvents(an *Cluster, orphans []*fact.Fact) {
	dropDuplicates(an)
	nameMembers(an, orphans)
	applyProgramDefaults(an)
	alignClocks(an)
	findElections(an)
	findLeaderships(an)
	findMemberships(an)
	if an.HidesStops { // The other steps would take a planned stop for a failure, or blame the wrong member.
		joinProcesses(an)
		findQuorumMargins(an)
		markUncertainElectionTimes(an)
		findOutages(an)
		return
	}
	findPauses(an)
	findAbsences(an)
	findQuorumMargins(an)
	findLeaderlessPeriods(an)
	markUncertainElectionTimes(an)
	findGaps(an)
	findShutdown(an)
	an.Final = findFinalLeadership(an)
	findOutages(an)
	findCampaigns(an)
	findQuorumBreakingAddition(an)
}

// isReportable reports whether there is anything to report. A member's name in another program's log is not enough.
func isReportable(an *Cluster) bool {
	events := len(an.Leaderships) + len(an.candidacies) + len(an.Absences) + len(an.Campaigns)
	return events > 0 || len(an.Facts) > 3 || an.isExcerpt
}

func newCluster(logs *reading.Logs) *Cluster {
	return &Cluster{
		Logs:            logs,
		ElectionTimeout: defaultElectionTimeout,
		ByID:            map[fact.ID]*Member{},
		Sources:         map[int]bool{},
		Unexplained:     unexplainedLines{byTemplate: map[string]*reading.TemplateCount{}},
	}
}

// addFact adds a fact and the members that it names.
func addFact(an *Cluster, f *fact.Fact) {
	an.Facts = append(an.Facts, f)
	noteMixing(an, an.Logs.Streams[f.Stream])
	if m := ensureMember(an, f.Member); m != nil {
		m.Facts, m.HasLog = append(m.Facts, f), true
	}
	for _, id := range mentionedBy(f) {
		ensureMember(an, id)
	}
	an.PreVote = an.PreVote || f.PreVote || f.Kind == fact.BecamePreCandidate
	if (f.Kind == fact.Named || f.Kind == fact.ElectionTimeout) && f.Took > 0 {
		an.ElectionTimeout = f.Took
	}
}

// mentionedBy returns the members that a fact is about, besides its writer. Some of the ids may be 0.
func mentionedBy(f *fact.Fact) []fact.ID {
	if f.Kind == fact.ChangedLeader {
		return []fact.ID{f.Peer, f.Other} // This may be the only line that names the old leader.
	}
	return slices.Concat([]fact.ID{f.Peer}, f.Voters, f.Learners)
}

// ensureMember returns the member with the given id, and creates it if it is new. It returns nil for id 0.
func ensureMember(an *Cluster, id fact.ID) *Member {
	if id == 0 {
		return nil
	}
	m := an.ByID[id]
	if m == nil {
		m = &Member{ID: id}
		an.ByID[id] = m
		an.Members = append(an.Members, m)
	}
	return m
}

// FactsBetween returns the facts whose times are in [from, to]. facts must be sorted by time.
func FactsBetween(facts []*fact.Fact, from, to record.Time) []*fact.Fact {
	return sliceBetween(facts, from, to, func(f *fact.Fact) record.Time { return f.At })
}

// sliceBetween returns the elements whose times or terms are in [from, to], using binary search. The list must be
// sorted by that key.
func sliceBetween[E any, K record.Time | uint64](all []E, from, to K, keyOf func(E) K) []E {
	byKey := func(e E, key K) int { return cmp.Compare(keyOf(e), key) }
	first, _ := slices.BinarySearchFunc(all, from, byKey)
	last, _ := slices.BinarySearchFunc(all, to+1, byKey)
	return all[first:max(first, last)]
}

// First returns the first element for which fits is true, or nil.
func First[E any](all []*E, fits func(*E) bool) *E {
	if i := slices.IndexFunc(all, fits); i >= 0 {
		return all[i]
	}
	return nil
}

// lastOf returns the last element for which fits is true, or nil.
func lastOf[E any](all []*E, fits func(*E) bool) *E {
	for _, e := range slices.Backward(all) {
		if fits(e) {
			return e
		}
	}
	return nil
}

// Map returns the result of convert for each element.
func Map[E, R any](all []E, convert func(E) R) (results []R) {
	for _, e := range all {
		results = append(results, convert(e))
	}
	return results
}

// Filter returns a new slice of the elements for which fits is true.
func Filter[E any](all []E, fits func(E) bool) (kept []E) {
	for _, e := range all {
		if fits(e) {
			kept = append(kept, e)
		}
	}
	return kept
}

// sortFacts sorts the facts and processes by time, and sets Start and End. The clocks must have been aligned.
func sortFacts(an *Cluster) {
	order := an.Logs.FileOrder()
	byTime := func(a, b *fact.Fact) int {
		if a.At == b.At {
			return cmp.Compare(order[an.Logs.Streams[a.Stream].File], order[an.Logs.Streams[b.Stream].File])
		}
		return cmp.Compare(a.At, b.At)
	}
	slices.SortStableFunc(an.Facts, byTime)
	for _, m := range an.Members {
		slices.SortStableFunc(m.Facts, byTime)
		slices.SortStableFunc(m.Processes, func(a, b reading.Process) int { return cmp.Compare(a.From, b.From) })
		for _, proc := range m.Processes {
			an.End = max(an.End, proc.To)
		}
	}
	if len(an.Facts) > 0 {
		timed := slices.IndexFunc(an.Facts, func(f *fact.Fact) bool { return f.At != 0 }) // A log may begin with a panic, which has no time.
		an.Start = an.Facts[max(timed, 0)].At
		an.End = max(an.End, an.Facts[len(an.Facts)-1].At)
	}
}
