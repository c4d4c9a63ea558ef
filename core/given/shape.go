package given

import (
	"cmp"
	"slices"

	"glassraft/core/say"
)

// objection is a reason why the logs can't exist, and the entries that show it.
type objection struct {
	sentence string
	cells    []Cell
}

// checkShape looks for a violation that doesn't depend on the size of the cluster, and returns nil if there is none.
// Logs that pass form a tree of shared prefixes, in which all entries of a term lie on one path from the root.
func checkShape(logs []Log) *objection {
	for node, log := range logs {
		if o := checkOrder(node, log); o != nil {
			return o
		}
	}
	for b := range logs {
		for a := range b {
			if o := cmp.Or(checkMatching(logs, a, b), checkTermStarts(logs, a, b)); o != nil {
				return o
			}
		}
	}
	return nil
}

// checkOrder checks that a log has no gap, and that its terms never decrease.
func checkOrder(node int, log Log) *objection {
	for i, term := range log {
		switch {
		case term == Gap:
			return &objection{
				say.Fill("{node} has a gap at index {index}, but a node takes an entry only if it has the one before.", idOf(node), i+1),
				[]Cell{cellOf(node, i)},
			}
		case i > 0 && term < log[i-1]:
			return &objection{
				say.Fill("{node} has term {lower} after term {higher}, but the terms in a log never go down.", idOf(node), term, log[i-1]),
				[]Cell{cellOf(node, i-1), cellOf(node, i)},
			}
		}
	}
	return nil
}

// checkMatching checks Log Matching (§5.3): once two logs differ, they never have the same entry again.
func checkMatching(logs []Log, a, b int) *objection {
	fork := logs[a].Shared(logs[b])
	for i := fork; i < min(len(logs[a]), len(logs[b])); i++ {
		if logs[a][i] == logs[b][i] {
			return &objection{
				say.Fill("{first} and {second} have the same entry at index {index}, so they must agree before it, but they differ at index {fork}.",
					idOf(a), idOf(b), i+1, fork+1),
				[]Cell{cellOf(a, fork), cellOf(a, i), cellOf(b, fork), cellOf(b, i)},
			}
		}
	}
	return nil
}

// checkTermStarts checks that each term begins at the same index in two logs.
func checkTermStarts(logs []Log, a, b int) *objection {
	for _, term := range logs[a] {
		inA := slices.Index(logs[a], term)
		inB := slices.Index(logs[b], term)
		if inB >= 0 && inA != inB {
			return &objection{
				say.Fill("Term {term} begins at index {index} on {first} and at index {other} on {second}, but its only leader can't have begun it twice.",
					term, inA+1, idOf(a), inB+1, idOf(b)),
				[]Cell{cellOf(a, inA), cellOf(b, inB)},
			}
		}
	}
	return nil
}
