package view

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
)

// OpenCount returns what a node has counted so far for a decision that it still waits to make, or nil if there is none. kind is
// DecideElection (which includes a pre-vote), DecideCommit for the entry at index, or DecideRead for the oldest read that waits.
func (n *Node) OpenCount(kind DecisionKind, index core.Index) *Decision {
	var d *Decision
	entry, hasEntry := n.Log.At(index)
	switch {
	case n.Unknown != nil, len(n.Membership.Voters) == 0:
	case kind == DecideElection && n.Campaign != nil:
		d = n.countVotes(nodeset.Of(n.Campaign.Granted...), nodeset.Of(n.Campaign.Refused...))
	case !n.hasRole(core.Leader):
	case kind == DecideCommit && hasEntry && index > n.Commit:
		d = &Decision{Kind: kind, Index: index, Checks: commitChecks(n, entry.ID, nodeset.Of(n.votersWithIndex(index)...))}
	case kind == DecideRead && n.unconfirmedReads > 0:
		d = &Decision{Kind: kind, Index: n.oldestRead.index, Checks: readChecks(n, n.oldestRead)}
	}
	if d == nil {
		return nil
	}
	d.Node, d.Role, d.Outcome = n.ID, n.role(), checklist(d.Checks).evaluateTallies(0)
	if d.Outcome == Passed { // The library has not acted on it, so the checks don't explain what it does.
		return nil
	}
	d.Checks = slices.DeleteFunc(d.Checks, func(c Check) bool { return c.Verdict == NotReached })
	return d
}
