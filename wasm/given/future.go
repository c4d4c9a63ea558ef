package given

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
)

// Candidates are nodes that would each get the same votes in the next election.
type Candidates struct {
	Nodes  []core.NodeID
	Voters []core.NodeID // all that would grant their vote, including the candidate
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
// That can be less than the next winners share. Where their logs fork, a leader can replace a follower's entries after the fork
// with a single older one. That follower may then vote for a node that can't win now. So this goes through the logs from the most
// up to date, and stops at the first that can win neither now nor in that way.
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

// UnsafeMajority returns a sentence if a majority has the same entry after the safe ones, as in Figure 8. Otherwise it returns "".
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
