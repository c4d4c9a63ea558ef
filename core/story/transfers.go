package story

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/logged"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/past"
	"glassraft/core/say"
)

// campaignOrder is the latest MsgTimeoutNow that a leader has sent.
type campaignOrder struct {
	id core.MsgID
	to core.NodeID
	// whyFailed says why the order had no effect, if the story knows.
	whyFailed string
}

// followOrder records why the receiver didn't campaign, if the delivered message is a MsgTimeoutNow that it ignored.
func (n *Narrator) followOrder(delivered core.MsgID) {
	o := &n.elections.nodes[delivered.From].order
	if delivered.Seq != o.id.Seq {
		return
	}
	o.whyFailed = n.whyOrderIgnored(o.to, n.membership.latest)
}

// whyOrderIgnored says why a node has just ignored an order to campaign; "" if it hasn't. latest is the newest configuration.
func (w *writer) whyOrderIgnored(id core.NodeID, latest core.Membership) string {
	var reason say.Text
	switch {
	case logged.Contains(w.effects, logged.AlreadyLeader):
		reason = say.Text("it was already the leader")
	case logged.Contains(w.effects, logged.AlreadyCampaigning):
		reason = say.Text("it was already campaigning")
	case logged.Contains(w.effects, logged.EarlierTerm, raftpb.MsgTimeoutNow):
		reason = say.Text("it was in a later term")
	case logged.Contains(w.effects, logged.ChangePending):
		reason = say.Text("it had a membership change to apply")
	case !logged.Contains(w.effects, logged.Unpromotable):
		return ""
	case membership.IsVoter(w.node(id).Membership(), id):
		reason = say.Text("it was still installing a snapshot")
	case membership.IsVoter(latest, id):
		reason = say.Text("it didn’t know that it had become a voter")
	default:
		reason = pick(membership.IsMember(w.node(id).Membership(), id), "it was a learner", "it didn’t count itself as a member")
	}
	return say.Fill("{node} ignored the order to campaign, because {reason}", id, reason)
}

// whyTransferIgnored says why node id has just ignored a request to transfer leadership; "" if it hasn't.
func (w *writer) whyTransferIgnored(id, to core.NodeID) say.Text {
	switch {
	case logged.Contains(w.effects, logged.TransferReplaced):
		// The request has cancelled an earlier transfer, so it wasn't ignored, even if it names the leader itself.
		return ""
	case logged.Contains(w.effects, logged.EarlierTerm, raftpb.MsgTransferLeader):
		return "it was in a later term"
	case logged.Contains(w.effects, logged.TransferToLearner):
		return say.Fill("{node} was a learner", to)
	case logged.Contains(w.effects, logged.TransferRepeated):
		return say.Fill("it was already handing over to {node}", to)
	case logged.Contains(w.effects, logged.TransferToSelf):
		return "it was already the leader"
	case logged.Contains(w.effects, logged.UnknownPeer):
		return say.Fill("{node} wasn’t in its configuration", to)
	case w.node(id).Up() && w.node(id).State().Leader == 0:
		return "it knew no leader"
	}
	return ""
}

// followTransferRequest adds an item if the delivered message is a forwarded MsgTransferLeader that its receiver
// ignored.
func (n *Narrator) followTransferRequest(delivered core.MsgID) {
	m := n.elections.nodes[delivered.From].forwarded
	if m == nil || m.ID != delivered {
		return
	}
	successor := core.NodeID(m.Raft.GetFrom()) // In a MsgTransferLeader, From is the transferee.
	if reason := n.whyTransferIgnored(m.To(), successor); reason != "" {
		n.tell(Item{Text: say.Fill("{node} ignored the request to hand over", m.To()), Cause: reason})
	}
}

// onTransferMessageLost notes the loss of an order to campaign.
func (n *Narrator) onTransferMessageLost(fx core.MessageLost) {
	m := fx.Message
	if o := &n.elections.nodes[m.From()].order; m.ID == o.id {
		o.whyFailed = say.Fill("the order to campaign was lost, because {reason}", lossText(fx))
	}
}

// senderOfOrder returns the leader whose order to campaign (MsgTimeoutNow) has caused a change of state, or 0. The only
// other message that makes a node a candidate is a pre-vote, which takes a pre-candidate to its next term.
func (n *Narrator) senderOfOrder(fx core.StateChanged) core.NodeID {
	d, delivered := n.event.(core.Deliver)
	wonPreVote := fx.Before.Role == core.PreCandidate && fx.After.Term == fx.Before.Term+1
	if !delivered || fx.After.Role != core.Candidate || wonPreVote {
		return 0
	}
	return d.Msg.From
}

// tellLateOrder tells that a node campaigns on the order of a leader that has given up the transfer. orderedBy may be 0.
func (n *Narrator) tellLateOrder(id, orderedBy core.NodeID) {
	leader := n.node(orderedBy)
	if leader == nil || !leader.IsLeader() || leader.State().Term+1 != n.node(id).State().Term {
		return
	}
	if to, _ := leader.Transferee(); to != id {
		cause := say.Text("{leader} had already given up handing over to it")
		if leader.Options().CheckQuorum {
			cause = say.Text("{leader} had already given up handing over to it, but a hand-over overrides the voters’ leases")
		}
		n.tell(Item{Text: say.Fill("{node} campaigned on a late order", id), Cause: say.Fill(cause, orderedBy)})
	}
}

func (n *Narrator) tellTransferAborted(fx core.TransferAborted) {
	n.tell(Item{Text: say.Fill("{leader} gave up handing over to {successor}", fx.Node, fx.To), Cause: n.whyTransferAborted(fx)})
	n.elections.nodes[fx.Node].order = campaignOrder{}
}

func (n *Narrator) whyTransferAborted(fx core.TransferAborted) say.Text {
	o, successor := n.elections.nodes[fx.Node].order, n.node(fx.To)
	waitsForSuccessor := func(m *core.Message) bool { return m.To() == fx.To && (m.ID == o.id || len(m.Raft.Entries) > 0) }
	switch {
	case n.hadEffect(core.KindMembershipChanged):
		return say.Fill("{node} is no longer a voter", fx.To)
	case logged.Contains(n.effects, logged.TransferReplaced):
		return "it was asked to make another node the leader"
	case o.to == fx.To && o.whyFailed != "":
		return o.whyFailed
	case successor == nil:
	case successor.Frozen() && slices.ContainsFunc(n.cluster.InFlight(), waitsForSuccessor):
		return frozenText(successor)
	case o.to == fx.To: // MsgTimeoutNow was sent, so the cases below are not the cause.
	case !successor.Up() && past.LastID(successor) != past.LastID(n.node(fx.Node)):
		return say.Fill("{node} is down", fx.To)
	case successor.DiskHangs() && len(successor.Unsaved()) > 0:
		return frozenText(successor)
	case n.losses.lost[fx.Node].Has(fx.To):
		return say.Fill("its messages to {nodes} were lost", fx.To)
	case n.losses.lost[fx.To].Has(fx.Node):
		return say.Fill("the replies from {nodes} were lost", fx.To)
	}
	return ""
}
