package story

import (
	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/internal/past"
	"glassraft/core/say"
)

// This file tells why a cluster makes no progress although a majority can talk. docs/library-faults.md has these dead ends.
// Package recovery recognises them too, but in a healed cluster and to excuse a failure. The story sees the cut links, and says only what holds now.

// tellDeadEnd tells why a node's timer fires in vain, unless that was the last dead end that the story has told since the last election.
func (n *Narrator) tellDeadEnd(fx core.TimerFired) {
	node := n.node(fx.Node)
	c := &n.elections.nodes[fx.Node]
	hasFailed := c.role != core.Follower || c.obstacle == oldLog // in its previous campaign
	var item Item
	switch {
	case !node.Up() || node.Options().Without != 0:
	case node.IsLeader():
		item = n.ignoredLeader(node)
	case fx.Election && hasFailed:
		if item = n.ignoredCandidate(node); item.Text == "" {
			item = n.longestLogWithoutVote()
		}
	}
	if item.Text != "" && item.Text != n.elections.deadEnd {
		n.elections.deadEnd = item.Text
		n.tell(item)
	}
}

// answersOldTerms reports whether a node tells the leader of an earlier term about its own.
func answersOldTerms(node *core.Node) bool {
	return node.Options().PreVote || node.Options().CheckQuorum
}

func countsAsVoter(node *core.Node, id core.NodeID) bool {
	return membership.IsVoter(node.Membership(), id)
}

// ignoredLeader tells of a member that will never pass its later term on to a leader.
func (n *Narrator) ignoredLeader(leader *core.Node) Item {
	for _, peer := range n.cluster.Nodes() {
		isSilent := peer.State().Term > leader.State().Term && !answersOldTerms(peer) && !countsAsVoter(peer, peer.ID())
		if isSilent && membership.IsMember(leader.Membership(), peer.ID()) && n.reachOf(leader, false).movedOn.Has(peer.ID()) {
			return Item{
				Text:  say.Fill("{node} ignores the leader, {leader}", peer.ID(), leader.ID()),
				Cause: "it is in a later term, but neither answers nor campaigns",
			}
		}
	}
	return Item{}
}

// ignoredCandidate tells of a voter whose vote a candidate needs, and that is ahead of it without knowing it.
func (n *Narrator) ignoredCandidate(candidate *core.Node) Item {
	r := n.reachOf(candidate, true)
	for id := range r.able.Without(candidate.ID()).All() {
		peer := n.node(id)
		isAhead := peer.State().Term > candidate.State().Term && !peer.Options().PreVote && countsAsVoter(peer, id)
		isNeeded := r.majority() && !r.suffice(r.able.Without(id))
		if isAhead && isNeeded && !countsAsVoter(peer, candidate.ID()) {
			return Item{
				Text:  say.Fill("{node} ignores the vote requests of {candidate}", id, candidate.ID()),
				Cause: say.Fill("it is in a later term, and doesn’t know that {candidate} is a voter", candidate.ID()),
			}
		}
	}
	return Item{}
}

// longestLogWithoutVote tells that no node can win, because a node that doesn't campaign refuses them all.
func (n *Narrator) longestLogWithoutVote() Item {
	var obstacle *core.Node
	for _, node := range n.cluster.Nodes() {
		if node.IsLeader() {
			return Item{}
		}
		if !node.Up() || !countsAsVoter(node, node.ID()) {
			continue
		}
		r := n.reachOf(node, true)
		var refusing nodeset.Set
		for id := range (r.able & r.voters.All()).All() {
			if refusesLog(n.node(id), past.LastID(node)) {
				refusing = refusing.With(id)
			}
		}
		if r.suffice(r.able &^ refusing) {
			return Item{}
		}
		for id := range refusing.All() {
			if r.majority() && !countsAsVoter(n.node(id), id) {
				obstacle = n.node(id)
			}
		}
	}
	if obstacle == nil {
		return Item{}
	}
	return Item{
		Text:  "No node can win an election",
		Cause: say.Fill("{node} refuses shorter logs, but doesn’t campaign: it doesn’t count itself as a voter", obstacle.ID()),
	}
}

// tellStaysJoint tells that a leader whose hand-over has failed has no reason left to leave a joint configuration.
func (n *Narrator) tellStaysJoint(id core.NodeID) {
	if leader := n.node(id); leader.IsLeader() && leader.Membership().AutoLeave && leader.Applied() == past.LastID(leader).Index {
		n.tell(Item{
			Text:  "The configuration stays joint",
			Cause: say.Fill("{leader} dropped its proposal to leave it during the hand-over, and retries only after its next entry", id),
		})
	}
}

// awaitsNobody reports whether a read waits at a leader that is a majority by itself, and that no other member can answer.
func (n *Narrator) awaitsNobody(read *request) bool {
	leader := n.node(read.id.Node)
	if !leader.IsLeader() || leader.UnconfirmedReads() == 0 {
		return false
	}
	r, m := n.reachOf(leader, false), leader.Membership()
	members := r.voters.All() | nodeset.Of(m.Learners...)
	return r.able&members == nodeset.Of(leader.ID()) && r.majority()
}
