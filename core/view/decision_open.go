package view

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
)

// OpenCount returns a decision that the node has not made yet, with the votes or acknowledgements that it has counted
// so far. It returns nil if there is no such decision. kind selects the decision:
//
//   - DecideElection: the node's election or pre-vote.
//   - DecideCommit: whether to commit the entry at index.
//   - DecideRead: whether to serve the oldest unconfirmed read.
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
	if d.Outcome == Passed { // The checks pass although the library is still waiting, so they would mislead.
		return nil
	}
	d.Checks = slices.DeleteFunc(d.Checks, func(c Check) bool { return c.Verdict == NotReached })
	return d
}

// Recount returns a leader's earlier decision to commit, with the acknowledgements that the leader has counted by now.
// It returns any other decision unchanged.
func (n *Node) Recount(d *Decision) *Decision {
	if d.Kind != DecideCommit || !n.hasRole(core.Leader) || len(n.Membership.Voters) == 0 {
		return d
	}
	recounted := *d
	checks := commitChecks(n, d.Checks[0].Left, nodeset.Of(n.votersWithIndex(d.Index)...))
	recounted.Checks, recounted.Outcome = checks, checks.evaluateTallies(0)
	return &recounted
}
