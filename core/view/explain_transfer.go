package view

import (
	"glassraft/core"
	"glassraft/core/internal/logged"
	"glassraft/core/say"
)

// This file explains leadership transfers: how they begin, and how they end.

func explainTransferLeader(s nodeStep, e core.TransferLeader) string {
	asked := say.Fill("{node} is asked to hand leadership to {successor}.", s.id, e.To)
	switch {
	case s.now.hasRole(core.Leader):
		return say.Sentences(asked, describeTransferStart(s, e.To))
	case s.now.Leader == 0:
		return say.Sentences(asked, say.Text("It knows no leader, so nothing happens."))
	}
	return say.Sentences(asked, say.Fill("It isn’t the leader, so it will pass the request on to {leader}.", s.now.Leader))
}

func explainTransferRequest(d delivery) (string, string) {
	source := say.Text("Raft dissertation §3.10")
	arrives := say.Fill("{message} arrives at {receiver}.", d.m.shortName(), d.m.To)
	if d.now.hasRole(core.Leader) {
		return say.Sentences(arrives, describeTransferStart(d.nodeStep, d.m.Transferee)), source
	}
	return say.Sentences(arrives, describeForwarding(d)), source
}

// describeTransferStart says how a leader begins to hand over, or why it does not
// (raft.stepLeader, MsgTransferLeader).
func describeTransferStart(s nodeStep, to core.NodeID) string {
	switch {
	case logged.Contains(s.effects, "sends MsgTimeoutNow to %x immediately as %x already has up-to-date log", uint64(to), uint64(to)):
		return say.Fill("{leader} takes no more proposals. {successor} has already acknowledged the last entry, so {leader} will tell it to campaign at once.", s.id, to)
	case logged.Contains(s.effects, "starts to transfer leadership to"):
		return say.Fill("{leader} takes no more proposals until {successor} has acknowledged the last entry and takes over, or until an election timeout has passed.", s.id, to)
	case logged.Contains(s.effects, logged.TransferToLearner):
		return say.Fill("{successor} is a learner and can’t lead, so {leader} stays the leader.", to, s.id)
	case logged.Contains(s.effects, logged.TransferRepeated):
		return say.Fill("{leader} is already doing that, so nothing changes.", s.id)
	case logged.Contains(s.effects, logged.TransferToSelf):
		return say.Fill("{leader} is already the leader.", s.id)
	case logged.Contains(s.effects, logged.UnknownPeer):
		return say.Fill("{successor} isn’t in {leader}’s configuration, so {leader} stays the leader.", to, s.id)
	}
	return say.Fill("{leader} stays the leader.", s.id)
}

// describeAbortedTransfer explains why a leader aborts a leadership transfer; "" if none
// does. raft gives up silently (raft.abortLeaderTransfer): when an election timeout has
// passed, when the transferee may no longer lead, or when the leader is asked to hand over
// to another node.
func describeAbortedTransfer(s *step) string {
	fx, ok := s.effects.First(core.KindTransferAborted).(core.TransferAborted)
	if !ok {
		return describeInterruptedTransfer(s)
	}
	n, _ := s.after.Node(fx.Node)
	switch s.event.(type) {
	case core.Tick, core.Pause, core.SetClock: // Pause and SetClock also tick, to bring the node's clock up to date
		if n.Standing == StandingOutside { // A removed leader still drops proposals afterwards.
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
func describeInterruptedTransfer(s *step) string {
	for _, was := range s.before.Nodes {
		if was.Transferee == 0 {
			continue
		}
		now, _ := s.after.Node(was.ID)
		if !now.Up || now.hasRole(core.Leader) && now.Term == was.Term {
			continue
		}
		to, exists := s.after.Node(was.Transferee)
		isTakingOver := exists && to.Up && to.Term >= now.Term && !to.hasRole(core.Follower)
		if now.Leader == was.Transferee || isTakingOver {
			continue
		}
		return say.Fill("{node} is no longer the leader, so it can’t hand over to {successor} any more.", was.ID, was.Transferee)
	}
	return ""
}

func explainTimeoutNow(d delivery) (string, string) {
	source := say.Text("Raft dissertation §3.10")
	if d.stateChanged && d.change.After.Role == core.Candidate {
		text := say.Fill("{message} arrives. {receiver} becomes a candidate in term {term} and votes for itself.", d.m.shortName(), d.m.To, d.change.After.Term)
		return say.Sentences(text, describeLateTimeoutNow(d)), source
	}
	why := campaignObstacle(d.nodeStep)
	switch {
	case logged.Contains(d.effects, logged.AlreadyCampaigning):
		why = say.Text("is already campaigning") // Translators: An {obstacle}, after "but S2".
	case d.now.hasRole(core.Leader):
		why = say.Text("is already the leader") // Translators: An {obstacle}, after "but S2".
	}
	return say.Fill("{message} arrives, but {node} {obstacle}.", d.m.shortName(), d.m.To, why), source
}

// describeLateTimeoutNow says that the leader has already aborted the transfer for which it sent this MsgTimeoutNow; ""
// if it hasn't.
func describeLateTimeoutNow(d delivery) string {
	sender, _ := d.before.Node(d.m.From)
	if !sender.hasRole(core.Leader) || sender.Term != d.m.Term || sender.Transferee == d.m.To {
		return ""
	}
	return say.Fill("{leader} has already given up on the hand-over, but {successor} can’t know that.", d.m.From, d.m.To)
}
