package knownfault

import (
	"strings"

	"glassraft/core"
	"glassraft/core/internal/inspect"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// explainPanic returns the known bug that has caused a panic, or "".
func (t *Tracker) explainPanic(n *core.Node, fx core.NodePanicked) Fault {
	if fx.Machine != nil || !isSound(n) {
		return ""
	}
	node := &t.nodes[n.ID()]
	says := func(text string) bool { return strings.Contains(fx.Reason, text) }
	change, isChange := changeAt(n, node.applied+1)
	switch {
	case says("term should be set when sending MsgPreVoteResp") && node.tornInTerm0 && n.Saved().Vote.Term == 0:
		return EntryInTerm0
	case says("config is already joint") && isChange && change.Changes == "" && change.Transition != core.TransitionAuto:
		return EmptyChange
	case says("removed all voters") && isChange && leavesNoVoter(node.voters, change):
		return NoVoterLeft
	}
	return t.explainLeaderPanic(n.ID())
}

// changeAt returns the membership change at an index of the log on a node's disk, if there is one.
func changeAt(n *core.Node, index core.Index) (core.ConfChange, bool) {
	changes := inspect.ChangesOnDisk(n, index-1)
	if len(changes) == 0 || changes[0].ID.Index != index {
		return core.ConfChange{}, false
	}
	change, err := core.ConfChangeOf(changes[0])
	return change, err == nil
}

// leavesNoVoter reports whether a change removes or demotes all voters, and adds none. It returns false if
// the voters are not known.
func leavesNoVoter(voters []core.NodeID, change core.ConfChange) bool {
	left := nodeset.Of(voters...)
	operations, _ := membership.Parse(change.Changes) // ConfChangeOf produced this text, so it is valid
	for _, operation := range operations {
		switch operation.Kind {
		case membership.AddVoter:
			left = left.With(operation.Node)
		case membership.AddLearner, membership.Remove:
			left = left.Without(operation.Node)
		}
	}
	return len(voters) > 0 && left == 0
}
