package view

import (
	"fmt"
	"slices"

	"glassraft/core"
)

// This file explains leadership transfers: how they begin, and how they end.

func (s *explainer) explainTransferLeader(e core.TransferLeader) string {
	n, _ := s.after.Node(e.Node)
	asked := fmt.Sprintf("%v is asked to hand leadership to %v.", e.Node, e.To)
	switch {
	case n.Role == core.Leader.String():
		return asked + " " + s.describeTransferStart(e.Node, e.To)
	case n.Leader == 0:
		return asked + " It knows no leader, so nothing happens."
	}
	return fmt.Sprintf("%s It isn’t the leader, so it will pass the request on to %v.", asked, n.Leader)
}

func (d deliveryExplainer) explainTransferRequest() (string, string) {
	source := "Raft dissertation §3.10"
	arrives := fmt.Sprintf("%s arrives at %v.", d.m.shortName(), d.m.To)
	if d.now.Role == core.Leader.String() {
		return arrives + " " + d.describeTransferStart(d.m.To, d.m.Transferee), source
	}
	return arrives + " " + d.describeForwarding(), source
}

// describeTransferStart says how a leader begins to hand over, or why it does not
// (raft.stepLeader, MsgTransferLeader).
func (s *explainer) describeTransferStart(leader, to core.NodeID) string {
	switch {
	case s.raftLogged(leader, "sends MsgTimeoutNow to %x immediately as %x already has up-to-date log", uint64(to), uint64(to)):
		return fmt.Sprintf("%v takes no more proposals. %v already has every entry, so %v will tell it to campaign at once.", leader, to, leader)
	case s.raftLogged(leader, "starts to transfer leadership to"):
		return fmt.Sprintf("%v takes no more proposals until %v has every entry and takes over, or until an election timeout has passed.", leader, to)
	case s.raftLogged(leader, "is learner. Ignored transferring leadership"):
		return fmt.Sprintf("%v is a learner and can’t lead, so %v stays the leader.", to, leader)
	case s.raftLogged(leader, "is in progress, ignores request to same node"):
		return fmt.Sprintf("%v is already doing that, so nothing changes.", leader)
	case s.raftLogged(leader, "is already leader. Ignored transferring leadership to self"):
		return fmt.Sprintf("%v is already the leader.", leader)
	case s.raftLogged(leader, "no progress available for"):
		return fmt.Sprintf("%v isn’t in %v’s configuration, so %v stays the leader.", to, leader, leader)
	}
	return fmt.Sprintf("%v stays the leader.", leader)
}

// describeAbortedTransfer explains why a leader aborts a leadership transfer; "" if none
// does. raft gives up silently (raft.abortLeaderTransfer): when an election timeout has
// passed, when the transferee may no longer lead, or when the leader is asked to hand over
// to another node.
func (s *explainer) describeAbortedTransfer() string {
	fx, ok := s.effects.First(core.KindTransferAborted).(core.TransferAborted)
	if !ok {
		return s.describeInterruptedTransfer()
	}
	switch s.event.(type) {
	case core.Tick, core.Pause, core.SetClock: // Pause and SetClock also tick, to bring the node's clock up to date
		return fmt.Sprintf(" %v hasn’t taken over within an election timeout, so %v gives up on the hand-over and takes proposals again.", fx.To, fx.Node)
	}
	if n, _ := s.after.Node(fx.Node); !n.isVoter(fx.To) {
		return fmt.Sprintf(" %v is no longer a voter, so %v gives up on handing over to it.", fx.To, fx.Node)
	}
	return fmt.Sprintf(" %v gives up on handing over to %v.", fx.Node, fx.To)
}

// describeInterruptedTransfer explains a leader that steps down during a leadership transfer; "" if none does.
// It also returns "" if the transfer is succeeding: the transferee is already campaigning or leading.
func (s *explainer) describeInterruptedTransfer() string {
	for _, was := range s.before.Nodes {
		if was.Transferee == 0 {
			continue
		}
		now, _ := s.after.Node(was.ID)
		if !now.Up || now.Role == core.Leader.String() && now.Term == was.Term {
			continue
		}
		to, exists := s.after.Node(was.Transferee)
		if now.Leader == was.Transferee || exists && to.Up && to.Term >= now.Term && to.Role != core.Follower.String() {
			continue
		}
		return fmt.Sprintf(" %v is no longer the leader, so it can’t hand over to %v any more.", was.ID, was.Transferee)
	}
	return ""
}

// isVoter reports whether another node is a voter in this node's configuration.
func (n *Node) isVoter(id core.NodeID) bool {
	return slices.Contains(n.Membership.Voters, id) || slices.Contains(n.Membership.Outgoing, id)
}

func (d deliveryExplainer) explainTimeoutNow() (string, string) {
	source := "Raft dissertation §3.10"
	if d.stateChanged && d.change.After.Role == core.Candidate {
		return fmt.Sprintf("%s arrives. %v becomes a candidate in term %d and votes for itself.", d.m.shortName(), d.m.To, d.change.After.Term), source
	}
	why := d.campaignObstacle(d.m.To)
	switch {
	case d.raftLogged(d.m.To, "ignored MsgTimeoutNow from"):
		why = "is already campaigning"
	case d.now.Role == core.Leader.String():
		why = "is already the leader"
	}
	return fmt.Sprintf("%s arrives, but %v %s.", d.m.shortName(), d.m.To, why), source
}
