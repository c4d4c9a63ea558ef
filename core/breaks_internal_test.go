package core

import "go.etcd.io/raft/v3/raftpb"

// Mistakes that a careless driver makes, for tests that check whether the checkers find
// them. Each function makes one mistake in one step.

// Break makes a driver do something careless with a node, and returns the effects.
func (c *Cluster) Break(id NodeID, careless func(*Node)) Effects {
	c.effects = c.effects[:0]
	careless(c.nodes[id-1])
	c.events++
	c.notifyClients()
	return c.effects
}

// ForgetVote sends the responses to the first pending write but never does the write.
func ForgetVote(n *Node) {
	defer n.afterInput()
	op := n.appends.ops[0]
	n.appends.remove(0)
	n.completeOperation(op)
}

// AcknowledgeEarly sends the responses to the first pending write, which stays pending.
func AcknowledgeEarly(n *Node) {
	defer n.afterInput()
	for _, m := range n.appends.ops[0].Responses() {
		if NodeID(m.GetTo()) != n.id {
			n.config.Network.Send(n.id, m, nil)
		}
	}
}

// ApplyTwice does the first pending apply and applies its entries again.
func ApplyTwice(n *Node) {
	defer n.afterInput()
	op := n.applies.ops[0]
	n.applies.remove(0)
	n.applyAll(op.Entries)
	for _, e := range op.Entries {
		if e.GetType() == raftpb.EntryNormal {
			n.apply(e)
		}
	}
	n.completeOperation(op)
}

// AnswerAtOnce answers all reads from the node's current state, without asking a
// majority.
func AnswerAtOnce(n *Node) {
	for _, h := range n.waiting {
		if h.Read() {
			h.readIndex, h.confirmed = n.applied, true
		}
	}
	n.resolveReads()
}
