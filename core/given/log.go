package given

import (
	"slices"

	"glassraft/core"
)

// Log holds the terms of a node's entries, from index 1.
type Log []core.Term

// Gap marks an index at which a Log has no entry.
const Gap core.Term = 0

// Cell identifies one entry of the given logs.
type Cell struct {
	Node  core.NodeID
	Index core.Index
}

// Shared returns the length of the prefix that two logs have in common.
func (l Log) Shared(other Log) int {
	n := 0
	for n < min(len(l), len(other)) && l[n] == other[n] {
		n++
	}
	return n
}

func (l Log) hasPrefix(prefix Log) bool { return l.Shared(prefix) == len(prefix) }

// lastTerm returns the term of the last entry, or 0 for an empty log.
func (l Log) lastTerm() core.Term {
	if len(l) == 0 {
		return 0
	}
	return l[len(l)-1]
}

// isAheadOf reports whether l is more up to date than a candidate's log, so that its node refuses the vote (§5.4.1).
func (l Log) isAheadOf(candidate Log) bool {
	if l.lastTerm() != candidate.lastTerm() {
		return l.lastTerm() > candidate.lastTerm()
	}
	return len(l) > len(candidate)
}

// upTo returns the prefix of l whose terms are at most term.
func (l Log) upTo(term core.Term) Log {
	n, _ := slices.BinarySearch(l, term+1)
	return l[:n]
}

// idOf returns the id of a node. Within this package, a node is its position in the list of logs, from 0.
func idOf(node int) core.NodeID { return core.NodeID(node + 1) }

// cellOf returns the cell of logs[node][position].
func cellOf(node, position int) Cell { return Cell{idOf(node), core.Index(position + 1)} }

func majorityOf(nodes int) int { return nodes/2 + 1 }
