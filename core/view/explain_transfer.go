package view

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
)

// This file explains leadership transfers: how they begin, and how they end.

func (s *explainer) explainTransferLeader(e core.TransferLeader) string {
	n, _ := s.after.Node(e.Node)
	asked := say.Fill("{node} is asked to hand leadership to {successor}.", e.Node, e.To)
	switch {
	case n.Role == core.Leader.String():
		return say.Sentences(asked, s.describeTransferStart(e.Node, e.To))
	case n.Leader == 0:
		return say.Sentences(asked, say.Text("It knows no leader, so nothing happens."))
	}
	return say.Sentences(asked, say.Fill("It isn’t the leader, so it will pass the request on to {leader}.", n.Leader))
}

func (d deliveryExplainer) explainTransferRequest() (string, string) {
	source := say.Text("Raft dissertation §3.10")
	arrives := say.Fill("{message} arrives at {receiver}.", d.m.shortName(), d.m.To)
	if d.now.Role == core.Leader.String() {
		return say.Sentences(arrives, d.describeTransferStart(d.m.To, d.m.Transferee)), source
	}
	return say.Sentences(arrives, d.describeForwarding()), source
}

// describeTransferStart says how a leader begins to hand over, or why it does not
// (raft.stepLeader, MsgTransferLeader).
func (s *explainer) describeTransferStart(leader, to core.NodeID) string {
	switch {
	case s.raftLogged(leader, "sends MsgTimeoutNow to %x immediately as %x already has up-to-date log", uint64(to), uint64(to)):
		return say.Fill("{leader} takes no more proposals. {successor} already has every entry, so {leader} will tell it to campaign at once.", leader, to)
	case s.raftLogged(leader, "starts to transfer leadership to"):
		return say.Fill("{leader} takes no more proposals until {successor} has every entry and takes over, or until an election timeout has passed.", leader, to)
	case s.raftLogged(leader, "is learner. Ignored transferring leadership"):
		return say.Fill("{successor} is a learner and can’t lead, so {leader} stays the leader.", to, leader)
	case s.raftLogged(leader, "is in progress, ignores request to same node"):
		return say.Fill("{leader} is already doing that, so nothing changes.", leader)
	case s.raftLogged(leader, "is already leader. Ignored transferring leadership to self"):
		return say.Fill("{leader} is already the leader.", leader)
	case s.raftLogged(leader, "no progress available for"):
		return say.Fill("{successor} isn’t in {leader}’s configuration, so {leader} stays the leader.", to, leader)
	}
	return say.Fill("{leader} stays the leader.", leader)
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
	n, _ := s.after.Node(fx.Node)
	switch s.event.(type) {
	case core.Tick, core.Pause, core.SetClock: // Pause and SetClock also tick, to bring the node's clock up to date
		if n.Standing == StandingOutside { // It drops proposals anyway.
			return say.Fill("{successor} hasn’t taken over within an election timeout, so {node} gives up on the hand-over.", fx.To, fx.Node)
		}
		return say.Fill("{successor} hasn’t taken over within an election timeout, so {node} gives up on the hand-over and takes proposals again.", fx.To, fx.Node)
	}
	if !n.isVoter(fx.To) {
		return say.Fill("{successor} is no longer a voter, so {node} gives up on handing over to it.", fx.To, fx.Node)
	}
	return say.Fill("{node} gives up on handing over to {successor}.", fx.Node, fx.To)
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
		return say.Fill("{node} is no longer the leader, so it can’t hand over to {successor} any more.", was.ID, was.Transferee)
	}
	return ""
}

// isVoter reports whether another node is a voter in this node's configuration.
func (n *Node) isVoter(id core.NodeID) bool {
	return slices.Contains(n.Membership.Voters, id) || slices.Contains(n.Membership.Outgoing, id)
}

func (d deliveryExplainer) explainTimeoutNow() (string, string) {
	source := say.Text("Raft dissertation §3.10")
	if d.stateChanged && d.change.After.Role == core.Candidate {
		text := say.Fill("{message} arrives. {receiver} becomes a candidate in term {term} and votes for itself.", d.m.shortName(), d.m.To, d.change.After.Term)
		return say.Sentences(text, d.describeLateOrder()), source
	}
	why := d.campaignObstacle(d.m.To)
	switch {
	case d.raftLogged(d.m.To, "ignored MsgTimeoutNow from"):
		why = say.Text("is already campaigning") // Translators: An {obstacle}, after "but S2".
	case d.now.Role == core.Leader.String():
		why = say.Text("is already the leader") // Translators: An {obstacle}, after "but S2".
	}
	return say.Fill("{message} arrives, but {node} {obstacle}.", d.m.shortName(), d.m.To, why), source
}

// describeLateOrder says that the leader has given up the transfer for which it sent an order to campaign; "" if it hasn't.
func (d deliveryExplainer) describeLateOrder() string {
	sender, _ := d.before.Node(d.m.From)
	if sender.Role != core.Leader.String() || sender.Term != d.m.Term || sender.Transferee == d.m.To {
		return ""
	}
	return say.Fill("{leader} has already given up on the hand-over, but {successor} can’t know that.", d.m.From, d.m.To)
}

// describeOverriddenLease explains why a follower with CheckQuorum doesn't ignore the vote request of a hand-over
// (raft.Step); "" for other messages.
func (d deliveryExplainer) describeOverriddenLease() string {
	follows := d.was.Leader != 0 && d.was.Leader != d.m.To
	skipsCheck := d.m.handOver && d.was.checkQuorum && d.m.Term > d.was.Term
	if !follows || !skipsCheck {
		return ""
	}
	return say.Fill("The request is part of a hand-over, which overrides {receiver}’s lease: it doesn’t matter how recently {receiver} has heard from {leader} (CheckQuorum).", d.m.To, d.was.Leader)
}
