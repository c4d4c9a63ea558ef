package story

import (
	"glassraft/core"
	"glassraft/core/internal/deadend"
	"glassraft/core/internal/membership"
	"glassraft/core/say"
)

// This file describes dead ends: states in which a cluster makes no progress although a majority can communicate.
// Package deadend detects them.

// tellDeadEnd checks for a dead end when a node's timer fires. It doesn't repeat the dead end that it told last, unless
// an election has been won since.
func (n *Narrator) tellDeadEnd(fx core.TimerFired) {
	node := n.node(fx.Node)
	c := &n.elections.nodes[fx.Node]
	hasFailed := c.role != core.Follower || c.canvass.setbacks[oldLog] != 0 // in its previous campaign
	var item Item
	switch {
	case !node.Up() || node.Options().Without != 0:
	case node.IsLeader():
		item = n.whyHeartbeatIsIgnored(node)
	case fx.Election && hasFailed:
		item = n.whyCampaignIsInVain(node)
	}
	if item.Text != "" && item.Text != n.elections.deadEnd {
		n.elections.deadEnd = item.Text
		n.tell(item)
	}
}

// whyHeartbeatIsIgnored describes a non-voter that ignores the leader, if there is one. A non-voter has no election
// timer, so the leader's timer triggers this check.
func (n *Narrator) whyHeartbeatIsIgnored(leader *core.Node) Item {
	if leader != deadend.Leader(n.cluster) { // It is right to ignore a leader that has been replaced.
		return Item{}
	}
	for _, peer := range n.cluster.Nodes() {
		end := deadend.IgnoredLeader(n.cluster, leader, peer)
		if end.Kind != deadend.None && !membership.IsVoter(peer.Membership(), peer.ID()) {
			return describeIgnoredLeader(end, leader.ID())
		}
	}
	return Item{}
}

// whyCampaignIsInVain describes the dead end that a candidate is in. The item is empty if there is none.
func (n *Narrator) whyCampaignIsInVain(candidate *core.Node) Item {
	if leader := deadend.Leader(n.cluster); leader != nil {
		return describeIgnoredLeader(deadend.IgnoredLeader(n.cluster, leader, candidate), leader.ID())
	}
	end := deadend.InElection(n.cluster)
	if end.Others == 0 {
		return Item{}
	}
	switch end.Kind {
	case deadend.LongestAtRemoved, deadend.LongestAtLearner:
		return Item{
			Text:  "No node can win an election",
			Cause: say.Fill("{node} refuses shorter logs, but doesn’t campaign: it doesn’t count itself as a voter", end.Node),
		}
	case deadend.UnevenTimeouts:
		return Item{
			Text:  say.Fill("{node} keeps {nodes} from campaigning", end.Node, listOf(end.Others)),
			Cause: "it can’t win, but it always times out first, and each new term restarts the election timers",
		}
	case deadend.AheadInTerms:
		if end.Others.Has(candidate.ID()) && n.node(end.Node).State().Term > candidate.State().Term {
			return Item{
				Text:  say.Fill("{node} ignores the vote requests of {candidate}", end.Node, candidate.ID()),
				Cause: say.Fill("it is in a later term, and doesn’t know that {candidate} is a voter", candidate.ID()),
			}
		}
	}
	return Item{}
}

// describeIgnoredLeader describes a result of deadend.IgnoredLeader. The item is empty if there is no dead end.
func describeIgnoredLeader(end deadend.DeadEnd, leader core.NodeID) Item {
	var cause string
	switch {
	case end.Kind == deadend.None:
		return Item{}
	case end.Kind == deadend.MixedCheckQuorum:
		cause = say.Fill("without CheckQuorum it doesn’t answer an earlier term, and CheckQuorum makes {nodes} ignore its vote requests", listOf(end.Others))
	case end.Others != 0:
		cause = say.Fill("it is in a later term, doesn’t answer, and asks only {nodes} for votes", listOf(end.Others))
	default:
		cause = say.Text("it is in a later term, but neither answers nor campaigns")
	}
	return Item{Text: say.Fill("{node} ignores the leader, {leader}", end.Node, leader), Cause: cause}
}

// tellStaysJoint runs after a failed leadership transfer. It adds an item if the leader is left in a joint
// configuration, with nothing that would make it try to leave again.
func (n *Narrator) tellStaysJoint(id core.NodeID) {
	if deadend.StaysJoint(n.node(id)) {
		n.tell(Item{
			Text:  "The configuration stays joint",
			Cause: say.Fill("{leader} dropped its proposal to leave it during the hand-over, and retries only after its next entry", id),
		})
	}
}
