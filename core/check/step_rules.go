package check

// The rules for single steps follow the properties. doc.go says where they allow what the library
// does although the paper does not.
const (
	newTerm Property = propertyCount + iota
	higherTerm
	staleTerm
	eligibleCandidate
	preVoteFirst
	honestVoteRequest
	oneVote
	upToDateVote
	leaderLease
	majorityVote
	stepDown
	ownTermAppend
	honestLeader
	commitWithinMatch
	completeHandOver
	consistencyCheck
	conflictOnlyCut
	honestAcknowledgement
	ownTermCommit
	majorityCommit
	followerCommit
	readIndex
	readMajority
	oneChange
	exactChange
	neededSnapshot
	writeBeforeAnswer
	durableWrite
	applyInOrder
	keptRead
	stepRulesEnd
)

var stepRuleTexts = [stepRulesEnd - propertyCount]propertyText{
	newTerm - propertyCount:               {"New Term", "a node raises its term only to that of a message, or by one in order to campaign; a pre-vote changes no term and no vote (Raft paper §5.1, §5.2; dissertation §9.6)"},
	higherTerm - propertyCount:            {"Higher Term", "a node that hears of a later term becomes a follower in it, and a candidate follows the leader of its own term (Raft paper §5.1, §5.2)"},
	staleTerm - propertyCount:             {"Stale Term", "a message from an earlier term changes nothing, and only a heartbeat of the current term is confirmed (Raft paper §5.1)"},
	eligibleCandidate - propertyCount:     {"Eligible Candidate", "a node campaigns only if it is a voter, has applied every membership change that it knows to be committed, and has no snapshot left to write (the library's rule for changes that take effect when applied; compare dissertation §4.1, §4.2.1, §4.2.2)"},
	preVoteFirst - propertyCount:          {"Pre-Vote First", "with PreVote, a node starts an election only after a majority has granted it a pre-vote, or in a hand-over (dissertation §9.6, §3.10)"},
	honestVoteRequest - propertyCount:     {"Honest Vote Request", "a request for a vote names the term of the campaign and the last entry of the candidate's log, and claims a hand-over only if there is one (Raft paper §5.2, §5.4.1; dissertation §4.2.3)"},
	oneVote - propertyCount:               {"One Vote", "a node grants a vote only when asked, to at most one candidate in a term, and remembers it (Raft paper §5.2)"},
	upToDateVote - propertyCount:          {"Up-to-Date Vote", "a node grants a vote or a pre-vote only if the candidate's last entry has a later term than its own, or the same term and at least the same index (Raft paper §5.4.1)"},
	leaderLease - propertyCount:           {"Leader Lease", "with CheckQuorum, a node that has heard from its leader within the shortest election timeout helps no candidate of a later term, except in a hand-over; with lease-based reads, it cannot be told to forget that leader (dissertation §4.2.3, §6.4.1; the rule for forgetting is the library's)"},
	majorityVote - propertyCount:          {"Majority Vote", "a candidate wins only with votes of this term from a majority of each list of voters; its own counts once it is on disk (Raft paper §5.2, §6; dissertation §3.8)"},
	stepDown - propertyCount:              {"Step Down", "with CheckQuorum, a leader steps down within two election timeouts of last hearing from a majority; with StepDownOnRemoval, it does so when it stops being a voter (dissertation §4.2.2, and §6.2, which allows one timeout)"},
	ownTermAppend - propertyCount:         {"Own-Term Append", "a leader changes its log only by adding entries of its own term at the end (Raft paper §5.3)"},
	honestLeader - propertyCount:          {"Honest Leader", "only the leader of a term sends appends, heartbeats and snapshots in it, and they show its own log and at most its own commit index (Raft paper §5.2, §5.3, §7)"},
	commitWithinMatch - propertyCount:     {"Commit Within Match", "the commit index in a heartbeat is at most what the follower has acknowledged in this term (Raft paper §5.3, adapted to heartbeats without a consistency check)"},
	completeHandOver - propertyCount:      {"Complete Hand-Over", "a leader tells a node to campaign only once that node has acknowledged its whole log (dissertation §3.10)"},
	consistencyCheck - propertyCount:      {"Consistency Check", "a follower takes entries only if its log has the entry before them, with the same term (Raft paper §5.3)"},
	conflictOnlyCut - propertyCount:       {"Conflict-Only Cut", "a follower that takes entries takes all that it lacks, and cuts its log only from the first conflict on, never at a committed entry (Raft paper §5.3, figure 2)"},
	honestAcknowledgement - propertyCount: {"Honest Acknowledgement", "a follower acknowledges only what the request has shown to match the leader's log, or what it knows to be committed (Raft paper §5.3)"},
	ownTermCommit - propertyCount:         {"Own-Term Commit", "a leader moves its commit index only to an entry of its own term (Raft paper §5.4.2, figure 8)"},
	majorityCommit - propertyCount:        {"Majority Commit", "a leader commits only what a majority of each list of voters has acknowledged in this term; its own copy counts once it is on disk (Raft paper §5.3, §6; dissertation §4.2.1, §10.2.1)"},
	followerCommit - propertyCount:        {"Follower Commit", "a follower commits only what the leader says is committed, and nothing beyond the entries of that request (Raft paper §5.3, figure 2)"},
	readIndex - propertyCount:             {"Read Index", "a leader answers a read only once it has committed an entry of its own term, and with an index that is at least its commit index when the read arrived (dissertation §6.4)"},
	readMajority - propertyCount:          {"Read Majority", "without a lease, a leader answers a read only after a majority of each list of voters has confirmed a heartbeat that it sent after the read arrived (dissertation §6.4)"},
	oneChange - propertyCount:             {"One Change", "a leader appends a membership change only when it has applied all earlier ones; in a joint configuration, the only legal change is the one that leaves it, and that change is legal nowhere else (dissertation §4.1, §4.3, adapted to changes that take effect when applied)"},
	exactChange - propertyCount:           {"Exact Change", "a membership change yields the configuration that it describes, which is joint if the change has several operations (Raft paper §6; dissertation §4.1, §4.3; the rule for several operations is the library's)"},
	neededSnapshot - propertyCount:        {"Needed Snapshot", "a snapshot replaces a follower's log only if it ends beyond the commit index, at an entry that the log lacks (Raft paper §7, figure 13; the rule for the commit index is the library's)"},
	writeBeforeAnswer - propertyCount:     {"Write Before Answer", "a vote or an acknowledgement leaves a node only when the term, and the vote or the entries, are on its disk (Raft paper figure 2; dissertation §3.8)"},
	durableWrite - propertyCount:          {"Durable Write", "a node asks for a synced write of each new term, vote and entry, and keeps entries and snapshots in memory until its disk has them (dissertation §3.8, §10.2.1; the rule for memory is the library's)"},
	applyInOrder - propertyCount:          {"Apply in Order", "a node hands out only committed entries of its log to apply, each once and in order; with asynchronous writes, only those on its disk (Raft paper §5.3, figure 2; the rule for the disk is the library's)"},
	keptRead - propertyCount:              {"Kept Read", "a leader keeps each read until it answers it or steps down; a follower forwards a read to the leader that it knows, and hands out the answer (dissertation §6.4)"},
}

// StepRules returns Raft's rules for the single steps of a node. Observe checks them if the run's configuration has
// CheckSteps. A step can break a rule long before a guarantee breaks, and without any harm in that run.
func StepRules() []Property {
	var list []Property
	for p := propertyCount; p < stepRulesEnd; p++ {
		list = append(list, p)
	}
	return list
}

// IsStepRule reports whether p is one of the StepRules.
func (p Property) IsStepRule() bool { return p >= propertyCount }
