package story

import (
	"glassraft/core"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
)

// order is a leader's latest order to campaign (MsgTimeoutNow).
type order struct {
	id core.MsgID
	to core.NodeID
	// wasBlockedByChange reports that the receiver has ignored it, because it had a membership change to apply.
	wasBlockedByChange bool
}

// followOrder notes why the receiver of a message didn't campaign, if the message is an order to do so.
func (n *Narrator) followOrder(delivered core.MsgID) {
	c := &n.elections.nodes[delivered.From]
	heir := n.node(c.order.to)
	if delivered != c.order.id || heir == nil {
		return
	}
	// A follower whose election timer runs has only one reason not to campaign (raft.hup).
	_, hasTimer := heir.Timer()
	stillFollows := heir.State().Role == core.Follower && heir.State().Term == c.term
	_, isWanted := n.node(delivered.From).Transferee()
	c.order.wasBlockedByChange = hasTimer && stillFollows && isWanted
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
	cause := ""
	if node := n.node(fx.Node); node.Up() {
		r := n.reachOf(node, true)
		cause = r.absences(nodeset.Of(fx.To))
	}
	c := &n.elections.nodes[fx.Node]
	if c.order.to == fx.To && c.order.wasBlockedByChange {
		cause = say.Fill("{successor} ignored the order to campaign, because it had a membership change to apply", fx.To)
	}
	c.order = order{}
	n.tell(Item{Text: say.Fill("{leader} gave up handing over to {successor}", fx.Node, fx.To), Cause: cause})
}
