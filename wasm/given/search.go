package given

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
)

// The search goes backwards through the terms, and asks of each who can have won it. This is why it misses no run:
//
//  1. A node never acts in a term after it has acted in a later one. So any run can be sorted by terms without changing its logs.
//  2. In one term, a log either stays as it is, or becomes a prefix of the leader's.
//  3. So if a node ends the term with a prefix of the leader's log, nothing is known of its earlier log. The node is free from
//     there on back. An empty log is then the best case, because it votes for every candidate.
//  4. Every other node is bound: it had the same log before the term, and refused its vote if that log was ahead of the candidate's.
//     The leader stays bound, too, without the entries of its own term.
//  5. If the logs have entries of a term, a bound node has the last of them, because step 3 frees only prefixes of a log that
//     stays bound. That node can stand in for the real leader: both have the same entries from earlier terms.
//  6. The only choice is in a term without entries. Either nobody won it, or its leader passed on older entries and left none of
//     its own. The bound node with the longest prefix of that leader's log stands in for it.
//
// One case is left. The leader in step 6 may have owed its votes to an entry that has since been overwritten everywhere. No plan
// uses such entries. So before we answer No, a lenient search grants each such leader the best entry that it could have had.

// reign is a term that has a leader. A plan is a list of reigns, oldest first.
type reign struct {
	term   core.Term
	leader int
	after  []Log // the logs when the term ends
}

// leavesNoEntry reports whether the leader only passes on older entries.
func (r reign) leavesNoEntry() bool { return r.after[r.leader].lastTerm() < r.term }

// termEnd is the end of a term. The bound nodes have their given entries up to that term, and the others have none.
type termEnd struct {
	term  core.Term
	bound nodeSet
}

// lostElection is an election that the logs need, but that too many nodes would have refused.
type lostElection struct {
	reign
	refusers nodeSet
}

type search struct {
	logs        []Log
	lenient     bool
	leaderLogs  map[core.Term]Log // for each term that has entries, the log up to the last of them
	lastTerm    core.Term         // the highest term in the logs
	plans       map[termEnd][]reign
	closestLoss *lostElection // the one in the earliest term, with the fewest refusers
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

// horizon returns the last term that can matter. After the last term of the logs, one term may make an entry that vanishes. Any
// further leader helps only if it frees a node, and one node always stays bound.
func (s *search) horizon() core.Term { return s.lastTerm + core.Term(len(s.logs)) }

// findPlan returns a plan that ends in the logs, in the earliest possible term. It returns nil if it finds none.
func (s *search) findPlan() []reign {
	for term := s.lastTerm; term <= s.horizon(); term++ {
		if plan := s.planFor(termEnd{term, firstNodes(len(s.logs))}); plan != nil {
			return plan
		}
	}
	return nil
}

// refute returns why no run has the logs of the bound nodes at a moment, whatever the other nodes have. It returns nil if there
// may be such a run.
func refute(logs []Log, at termEnd) *objection {
	s := newSearch(logs)
	s.lenient = true
	if s.planFor(at) != nil {
		return nil
	}
	return s.closestLoss.objection()
}

// planFor returns the shortest plan that leads to a moment, or nil if there is none.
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

// holdElection reports whether the leader of a reign can have won it. If the logs need the reign, it notes a defeat.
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

// withVanishedEntry extends a candidate's log by an entry of the latest earlier term that no log shows. A vanished entry of any other
// term would win no further vote: a bound node has that term's last surviving entry, and is tried as the leader anyway.
func (s *search) withVanishedEntry(log Log, election core.Term) Log {
	for term := election - 1; term > log.lastTerm(); term-- {
		if s.leaderLogs[term] == nil {
			return append(slices.Clip(log), term)
		}
	}
	return log
}

// cameCloserThan reports whether the search got further back before d than before another defeat, or lacked fewer votes.
func (d *lostElection) cameCloserThan(other *lostElection) bool {
	if d.term != other.term {
		return d.term < other.term
	}
	return d.refusers.size() < other.refusers.size()
}

// objection marks the term's first entry, and the last entry that each refuser had. The sentence counts the refusers instead of
// naming them, because other nodes may have had those logs at the time.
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
