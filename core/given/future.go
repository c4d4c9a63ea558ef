package given

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
)

// Candidates are nodes that would each get the same votes in the next election.
type Candidates struct {
	Nodes  []core.NodeID
	Voters []core.NodeID // the nodes that would grant their vote, including the candidate
}

// votersFor returns the nodes that would vote for a candidate with this log.
func votersFor(logs []Log, candidate Log) nodeSet {
	return nodesWhere(logs, func(log Log) bool { return !log.isAheadOf(candidate) })
}

func canWin(logs []Log, node int) bool {
	return votersFor(logs, logs[node]).size() >= majorityOf(len(logs))
}

// findCandidates returns the nodes that can win the next election, and those that can't. Nodes with equal logs have the same voters.
func findCandidates(logs []Log) (winners, losers []Candidates) {
	for node, log := range logs {
		equals := nodesWhere(logs, func(other Log) bool { return slices.Equal(log, other) })
		group := Candidates{equals.ids(), votersFor(logs, log).ids()}
		switch {
		case equals.list()[0] != node: // It is listed already.
		case canWin(logs, node):
			winners = append(winners, group)
		default:
			losers = append(losers, group)
		}
	}
	return winners, losers
}

// findSafe returns the entries that every future leader has, so that none can overwrite them.
//
// This can be less than the common prefix of the nodes that can win now. Where their logs diverge, a leader can replace
// a follower's entries after that point with a single entry of an older term. The follower is then less up to date, and
// may vote for a node that can't win now. So findSafe visits the logs from most to least up to date, and stops at the
// first log that can't win, either now or after such a truncation.
func findSafe(logs []Log) Log {
	ranked := slices.Clone(logs)
	slices.SortFunc(ranked, func(a, b Log) int { return votersFor(logs, b).size() - votersFor(logs, a).size() })
	safe := ranked[0]
	for rank, log := range ranked {
		canCutBackFarEnough := func(leader Log) bool {
			return len(leader) > len(safe) && !leader[:len(safe)+1].isAheadOf(log)
		}
		if !canWin(ranked, rank) && !slices.ContainsFunc(ranked[:rank], canCutBackFarEnough) {
			break
		}
		safe = safe[:safe.Shared(log)]
	}
	return safe
}

// UnsafeMajority returns an explanation if the first entry after the safe prefix is on a majority but can still be
// overwritten, as in Figure 8 of the Raft paper. Otherwise it returns "".
func (q Question) UnsafeMajority(safe Log) string {
	index := len(safe) + 1
	for _, log := range q.Logs {
		holders := nodesWhere(q.Logs, func(other Log) bool { return other.Shared(log) >= index })
		if holders.size() < majorityOf(len(q.Logs)) {
			continue
		}
		term := log[index-1]
		for node := range q.Logs {
			if !holders.has(node) && canWin(q.Logs, node) {
				return say.Fill("A majority has index {index} of term {term}, but {node} can win without it.", index, term, idOf(node))
			}
		}
		return say.Fill("A majority has index {index} of term {term}, but a leader after the next can overwrite it.", index, term)
	}
	return ""
}
