package given

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
)

// The search goes backwards through the terms, and asks which node can have won each. A node is bound while its log is
// known, and the search frees nodes as it goes. findPlan starts with every node bound, but refute starts with only the
// nodes whose logs were given. The search misses no run, for these reasons:
//
//  1. A node never acts in a term after it has acted in a later one. So the events of any run can be sorted by term
//     without changing the resulting logs.
//  2. During one term, a log either stays as it is, or becomes a prefix of the leader's log.
//  3. So if a follower ends the term with a prefix of the leader's log, it could have had any log before. We call the
//     node free in all earlier terms, and assume that its log is empty, because it then votes for every candidate.
//  4. Every other bound follower stays bound: it had the same log before the term, and refused its vote if that log was
//     more up to date than the candidate's. The leader also stays bound, minus the entries of its own term.
//  5. If the logs contain entries of a term, some bound node has the last of those entries, because step 3 frees only
//     prefixes of a log that stays bound. We can treat that node as the term's leader, because it has the same entries
//     from earlier terms as the real leader.
//  6. So the search only has a choice in a term without entries. Either nobody won that term, or its leader replicated
//     older entries and left none of its own. In the second case, we treat the bound node with the longest prefix of
//     that leader's log as the leader.
//
// One case remains. The leader in step 6 may have won thanks to a vanished entry: one that has since been overwritten
// on every node. Plans never use such entries. So before we answer No, we repeat the search in lenient mode, which
// gives each such leader the most helpful vanished entry that it could have had. If only that search succeeds, the
// answer is Unknown.

// reign is a term that has a leader. A plan is a list of reigns, oldest first.
type reign struct {
	term   core.Term
	leader int
	after  []Log // the logs when the term ends
}

// leavesNoEntry reports whether the leader only replicates older entries, and leaves no entry of its own term.
func (r reign) leavesNoEntry() bool { return r.after[r.leader].lastTerm() < r.term }

// termEnd is a state of the search: the end of a term, at which the bound nodes have their given entries up to that
// term, and the free nodes have empty logs.
type termEnd struct {
	term  core.Term
	bound nodeSet
}

// lostElection is an election that the logs require, but in which too many nodes would have refused their votes.
type lostElection struct {
	reign
	refusers nodeSet
}

type search struct {
	logs        []Log
	lenient     bool                // allow vanished entries
	leaderLogs  map[core.Term]Log   // for each term that has entries, the log up to its last entry
	lastTerm    core.Term           // the highest term in the logs
	plans       map[termEnd][]reign // memoized results of planFor
	closestLoss *lostElection       // used to explain a No; see cameCloserThan
}

// newSearch prepares a search for logs that have passed checkShape.
func newSearch(logs []Log) *search {
	s := &search{logs: logs, leaderLogs: map[core.Term]Log{}, plans: map[termEnd][]reign{}}
	for _, log := range logs {
		s.lastTerm = max(s.lastTerm, log.lastTerm())
		for i, term := range log {
			if i >= len(s.leaderLogs[term]) {
				s.leaderLogs[term] = log[:i+1]
			}
		}
	}
	return s
}

// horizon returns the highest term that the search has to consider. After the logs' last term, one term may be needed
// to create an entry that later vanishes. Each further leader helps only if it frees a node, and one node always stays
// bound, so one extra term per node is enough.
func (s *search) horizon() core.Term { return s.lastTerm + core.Term(len(s.logs)) }

// findPlan returns a plan that produces the logs and ends in the earliest possible term, or nil if it finds none.
func (s *search) findPlan() []reign {
	for term := s.lastTerm; term <= s.horizon(); term++ {
		if plan := s.planFor(termEnd{term, firstNodes(len(s.logs))}); plan != nil {
			return plan
		}
	}
	return nil
}

// refute runs a lenient search, and returns the reason why no run can reach the given state, whatever logs the free
// nodes have. It returns nil if such a run may exist.
func refute(logs []Log, at termEnd) *objection {
	s := newSearch(logs)
	s.lenient = true
	if s.planFor(at) != nil {
		return nil
	}
	return s.closestLoss.objection()
}

// planFor returns the shortest plan that reaches the given state, or nil if there is none.
func (s *search) planFor(at termEnd) []reign {
	if at.term == 0 {
		return []reign{}
	}
	if plan, isKnown := s.plans[at]; isKnown {
		return plan
	}
	var best []reign
	if s.leaderLogs[at.term] == nil {
		best = s.planFor(termEnd{at.term - 1, at.bound}) // Nobody wins this term.
	}
	for _, r := range s.reignsEndingAt(at) {
		if !s.holdElection(r, at.bound) {
			continue
		}
		freed := nodesWhere(r.after, r.after[r.leader].hasPrefix) &^ singleton(r.leader)
		earlier := s.planFor(termEnd{at.term - 1, at.bound &^ freed})
		if earlier != nil && (best == nil || len(earlier)+1 < len(best)) {
			best = append(slices.Clip(earlier), r)
		}
	}
	s.plans[at] = best
	return best
}

// reignsEndingAt returns a reign for each log that the term's leader may have had.
func (s *search) reignsEndingAt(at termEnd) (reigns []reign) {
	logs := make([]Log, len(s.logs))
	for _, node := range at.bound.list() {
		logs[node] = s.logs[node].upTo(at.term)
	}
	for node, log := range logs {
		isDuplicate := slices.ContainsFunc(logs[:node], func(other Log) bool { return slices.Equal(log, other) })
		if len(log) > 0 && !isDuplicate && log.hasPrefix(s.leaderLogs[at.term]) {
			reigns = append(reigns, reign{at.term, node, logs})
		}
	}
	return reigns
}

// holdElection reports whether r's leader could have won its election. If it couldn't, and the logs contain entries of
// that term, the loss is considered for s.closestLoss.
func (s *search) holdElection(r reign, bound nodeSet) bool {
	own := r.after[r.leader]
	asCandidate := own.upTo(r.term - 1)
	hasFreeNode := bound.size() < len(s.logs) // Only a free node can have held an entry that has vanished.
	if s.lenient && r.leavesNoEntry() && hasFreeNode {
		asCandidate = s.withVanishedEntry(asCandidate, r.term)
	}
	refusers := nodesWhere(r.after, func(log Log) bool { return !own.hasPrefix(log) && log.isAheadOf(asCandidate) })
	if len(s.logs)-refusers.size() >= majorityOf(len(s.logs)) {
		return true
	}
	lost := &lostElection{r, refusers}
	if !r.leavesNoEntry() && (s.closestLoss == nil || lost.cameCloserThan(s.closestLoss)) {
		s.closestLoss = lost
	}
	return false
}

// withVanishedEntry appends a vanished entry to a candidate's log, if possible. It uses the latest term before the
// election that appears in no log. A vanished entry of a term that does appear would not help: a bound node has that
// term's last surviving entry, and the search tries that node as the leader anyway.
func (s *search) withVanishedEntry(log Log, election core.Term) Log {
	for term := election - 1; term > log.lastTerm(); term-- {
		if s.leaderLogs[term] == nil {
			return append(slices.Clip(log), term)
		}
	}
	return log
}

// cameCloserThan reports whether the search came closer to success at d than at other: it got back to an earlier term,
// or it reached the same term with fewer refusers.
func (d *lostElection) cameCloserThan(other *lostElection) bool {
	if d.term != other.term {
		return d.term < other.term
	}
	return d.refusers.size() < other.refusers.size()
}

// objection explains the lost election. It marks the term's first entry, and each refuser's last entry at that time.
// The sentence counts the refusers instead of naming them, because in a real run other nodes may have held those logs.
func (d *lostElection) objection() *objection {
	cells := []Cell{cellOf(d.leader, slices.Index(d.after[d.leader], d.term))}
	for _, node := range d.refusers.list() {
		cells = append(cells, cellOf(node, len(d.after[node])-1))
	}
	sentence := say.Count(d.refusers.size(),
		"With {nodes} nodes, nobody can have won term {term}: by then, {n} node had a more up-to-date log than its candidate, which leaves fewer than {majority} votes.",
		"With {nodes} nodes, nobody can have won term {term}: by then, {n} nodes had more up-to-date logs than its candidate, which leaves fewer than {majority} votes.",
		len(d.after), d.term, majorityOf(len(d.after)))
	return &objection{sentence, cells}
}
