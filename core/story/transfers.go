package story

import (
	"glassraft/core"
	"glassraft/core/internal/logged"
	"glassraft/core/say"
)

// order is a leader's latest order to campaign (MsgTimeoutNow).
type order struct {
	id core.MsgID
	to core.NodeID
	// mishap is the latest thing that has held up the transfer, also before the order was sent.
	mishap string
}

// followOrder notes why the receiver of a message didn't campaign, if the message is an order to do so.
func (n *Narrator) followOrder(delivered core.MsgID) {
	o := &n.elections.nodes[delivered.From].order
	if delivered.Seq != o.id.Seq {
		return
	}
	o.mishap = ""
	if logged.Contains(n.effects, "still pending configuration changes to apply") {
		o.mishap = say.Fill("{successor} ignored the order to campaign, because it had a membership change to apply", o.to)
	}
}

// onTransferMessageLost notes the loss of a message that a hand-over needs.
func (n *Narrator) onTransferMessageLost(fx core.MessageLost) {
	m := fx.Message
	if o := &n.elections.nodes[m.From()].order; m.ID == o.id {
		o.mishap = say.Fill("the order to campaign was lost, because {reason}", lossText(fx))
	}
	for _, pair := range [][2]core.NodeID{{m.From(), m.To()}, {m.To(), m.From()}} {
		leader, heir := n.node(pair[0]), pair[1]
		if leader == nil {
			continue
		}
		o := &n.elections.nodes[leader.ID()].order
		if to, _ := leader.Transferee(); to == heir && o.id.Seq == 0 {
			o.to = heir
			o.mishap = say.Fill("{leader} never heard that {successor} had caught up; a message to {receiver} was lost, because {reason}",
				leader.ID(), heir, m.To(), lossText(fx))
		}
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
	n.elections.nodes[fx.Node].order = order{}
}

func (n *Narrator) whyTransferAborted(fx core.TransferAborted) say.Text {
	o, heir := n.elections.nodes[fx.Node].order, n.node(fx.To)
	switch {
	case n.had(core.KindMembershipChanged):
		return say.Fill("{node} is no longer a voter", fx.To)
	case logged.Contains(n.effects, "abort previous transferring leadership"):
		return "it was asked to make another node the leader"
	case o.to == fx.To && o.mishap != "":
		return o.mishap
	case heir != nil && heir.Frozen():
		return frozenText(heir)
	}
	return ""
}
