package story

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/deadend"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
)

// canvass follows the vote requests of a campaign that began without a majority in reach. They may arrive after a repair, and then the
// campaign fails for another reason, if at all.
type canvass struct {
	isHandOver bool
	requests   [core.NodesMax + 1]uint32 // the sequence numbers, by receiver
	reached    nodeset.Set               // the candidate and the nodes that got a request; empty if the campaign is not followed
	leased     nodeset.Set               // those that ignored it, because they had just heard from the leader
	leader     core.NodeID
}

func (n *Narrator) onVoteRequestSent(m *core.Message) {
	if v := &n.elections.nodes[m.From()].canvass; v.reached != 0 && n.node(m.To()) != nil {
		v.requests[m.To()] = m.ID.Seq
	}
}

// followVoteRequest corrects the obstacle of a campaign, if a delivered message is a request that has reached a majority after all.
func (n *Narrator) followVoteRequest(delivered core.MsgID) {
	c := &n.elections.nodes[delivered.From]
	v := &c.canvass
	campaigns := c.role == core.Candidate || c.role == core.PreCandidate
	receiver := slices.Index(v.requests[:], delivered.Seq)
	if !campaigns || receiver <= 0 {
		return
	}
	candidate, voter := n.node(delivered.From), n.node(core.NodeID(receiver))
	v.reached = v.reached.With(voter.ID())
	isLater := c.term > voter.State().Term || c.role == core.PreCandidate && c.term == voter.State().Term
	hasSameLeader := v.leased == 0 || v.leader == voter.State().Leader
	isIgnored := isLater && deadend.HoldsLease(voter)
	if isIgnored && hasSameLeader && !voter.IsLeader() {
		v.leased, v.leader = v.leased.With(voter.ID()), voter.State().Leader
	}
	r := n.reachOf(candidate, c.role == core.Candidate)
	if !r.elects(candidate, v.reached&r.able) {
		return
	}
	c.obstacle, c.detail = n.objectionTo(candidate, r, v.isHandOver), ""
	if c.obstacle != leaderAlive && !r.elects(candidate, r.able&^v.leased) {
		c.obstacle = leaseLeft
		c.detail = say.Fill("{nodes} had just heard from {leader}, and ignored the request", listOf(v.leased), v.leader)
	}
}
