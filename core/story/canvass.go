package story

import (
	"cmp"
	"maps"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/logged"
	"glassraft/core/internal/nodeset"
	"glassraft/core/majority"
	"glassraft/core/say"
)

// canvass tracks the vote requests of one campaign, and what became of them.
type canvass struct {
	requests [core.NodesMax + 1]uint32 // by voter: the MsgID.Seq of the request, or 0
	reached  nodeset.Set               // the voters that got a request
	voted    nodeset.Set               // the voters that have sent a granted vote
	counted  nodeset.Set               // those whose votes have reached the candidate
	setbacks setbacks
}

// setback is a reason why a candidate didn't get a vote.
type setback uint8

const (
	oldLog   setback = iota
	shortLog         // like oldLog, but the voter compares only lengths (core.RuleLastTermFirst is off)
	leased           // the voter ignored the request, because it had recently heard from a leader
	voterDown
	voterPaused
	diskHung
	requestLost
	voteLost
	laterTerm
	voteTaken
	setbackCount
)

// setbacks holds the voters for each setback.
type setbacks [setbackCount]nodeset.Set

// set records a voter's setback. It replaces any earlier one, because the network may deliver a request twice.
func (s *setbacks) set(voter core.NodeID, why setback) {
	s.clear(voter)
	s[why] = s[why].With(voter)
}

func (s *setbacks) clear(voter core.NodeID) {
	for why := range s {
		s[why] = s[why].Without(voter)
	}
}

// kinds says which setbacks there are, without their voters.
func (s setbacks) kinds() (has [setbackCount]bool) {
	for why, voters := range s {
		has[why] = voters != 0
	}
	return has
}

func (s setbacks) isEmpty() bool { return s == setbacks{} }

// describe puts the setbacks into words, as the reason why the candidates lost.
func (s setbacks) describe(candidates nodeset.Set) string {
	texts := [setbackCount]struct{ singular, plural say.Text }{
		oldLog:      {"its log was not up to date", "their logs were not up to date"},
		shortLog:    {"its log was too short", "their logs were too short"},
		leased:      {"{nodes} ignored the request during a lease (CheckQuorum)", "{nodes} ignored the request during a lease (CheckQuorum)"},
		voterDown:   {"{node} was down", "{nodes} were down"},
		voterPaused: {"{node} was frozen", "{nodes} were frozen"},
		diskHung:    {"{node}’s disk hung", "the disks of {nodes} hung"},
		requestLost: {"the request to {node} was lost", "requests to {nodes} were lost"},
		voteLost:    {"{node}’s vote was lost", "the votes of {nodes} were lost"},
		laterTerm:   {"{node} was in a later term", "{nodes} were in a later term"},
		voteTaken:   {"{nodes} had chosen another node", "{nodes} had chosen another node"},
	}
	var parts []string
	for why, nodes := range s {
		if nodes == 0 {
			continue
		}
		if setback(why) <= shortLog {
			nodes = candidates
		}
		parts = append(parts, fillFor(nodes, texts[why].singular, texts[why].plural))
	}
	return say.Join("{first}; {second}", parts...)
}

// isAbout reports whether a vote request or a granted vote belongs to a node's current campaign.
func (c *electionNode) isAbout(m *core.Message) bool {
	switch term := core.Term(m.Raft.GetTerm()); m.Raft.GetType() {
	case raftpb.MsgVote, raftpb.MsgVoteResp:
		return c.role == core.Candidate && term == c.term && !m.Raft.GetReject()
	case raftpb.MsgPreVote, raftpb.MsgPreVoteResp:
		return c.role == core.PreCandidate && term == c.term+1 && !m.Raft.GetReject()
	}
	return false
}

func (n *Narrator) onVoteRequestSent(m *core.Message) {
	if c := &n.elections.nodes[m.From()]; c.isAbout(m) && n.node(m.To()) != nil {
		c.canvass.requests[m.To()] = m.ID.Seq
	}
}

func (n *Narrator) onVoteSent(m *core.Message) {
	if c := &n.elections.nodes[m.To()]; c.isAbout(m) {
		c.canvass.voted = c.canvass.voted.With(m.From())
	}
}

// followVote records whether a candidate has counted the vote of a node, one of whose messages has just been delivered.
func (n *Narrator) followVote(voter core.NodeID) {
	for _, node := range n.cluster.Nodes() {
		c := &n.elections.nodes[node.ID()]
		if v := &c.canvass; c.role == core.Candidate && (v.voted &^ v.counted).Has(voter) && maps.Collect(node.Votes())[voter] {
			v.counted = v.counted.With(voter)
		}
	}
}

// winningVotes returns the voters whose votes have reached a node that wins in the current event. raft has forgotten them by now.
func (n *Narrator) winningVotes(winner core.NodeID) nodeset.Set {
	v := &n.elections.nodes[winner].canvass
	if d, delivered := n.event.(core.Deliver); delivered && v.voted.Has(d.Msg.From) {
		return v.counted.With(d.Msg.From)
	}
	return v.counted
}

func (n *Narrator) onVoteMessageLost(fx core.MessageLost) {
	m := fx.Message
	if n.node(m.To()) == nil {
		return
	}
	switch m.Raft.GetType() {
	case raftpb.MsgVote, raftpb.MsgPreVote:
		v := &n.elections.nodes[m.From()].canvass
		switch {
		case v.requests[m.To()] != m.ID.Seq, v.reached.Has(m.To()):
		case fx.Reason == core.LostReceiverDown:
			v.setbacks.set(m.To(), voterDown)
		default:
			v.setbacks.set(m.To(), requestLost)
		}
	case raftpb.MsgVoteResp, raftpb.MsgPreVoteResp:
		c := &n.elections.nodes[m.To()]
		if c.isAbout(m) && !maps.Collect(n.node(m.To()).Votes())[m.From()] && !n.hasCopyInFlight(m) {
			c.canvass.setbacks.set(m.From(), voteLost)
		}
	}
}

// followVoteRequest records the voter's decision, if the delivered message is a vote request of its sender's current
// campaign.
func (n *Narrator) followVoteRequest(delivered core.MsgID) {
	c := &n.elections.nodes[delivered.From]
	if c.role != core.Candidate && c.role != core.PreCandidate {
		return
	}
	v := &c.canvass
	voter := n.node(core.NodeID(max(slices.Index(v.requests[:], delivered.Seq), 0)))
	if voter == nil || v.voted.Has(voter.ID()) {
		return
	}
	v.reached = v.reached.With(voter.ID())
	switch {
	case !voter.Up():
		v.setbacks.set(voter.ID(), voterDown)
	case logged.Contains(n.effects, logged.CastVote):
		v.setbacks.clear(voter.ID())
	case logged.Contains(n.effects, logged.InLease):
		v.setbacks.set(voter.ID(), leased)
	default:
		v.setbacks.set(voter.ID(), c.whyRefused(delivered.From, voter))
	}
}

// whyRefused works out why a voter has just refused a candidate. etcd/raft logs no reason, but it checks only the term,
// the voter's earlier vote and the logs, in this order.
func (c *electionNode) whyRefused(candidate core.NodeID, voter *core.Node) setback {
	term, state := c.term, voter.State()
	if c.role == core.PreCandidate {
		term++
	}
	hasChosen := state.Term == term && state.Vote != candidate && cmp.Or(state.Vote, state.Leader) != 0
	switch {
	case state.Term > term:
		return laterTerm
	case hasChosen && !lacksRule(voter, core.RuleOneVote):
		return voteTaken
	case lacksRule(voter, core.RuleLastTermFirst):
		return shortLog
	}
	return oldLog
}

// decisiveSetbacks returns the setbacks that explain why a node's campaign failed. The result is empty if the node
// could have won despite all known setbacks.
func (n *Narrator) decisiveSetbacks(id core.NodeID) setbacks {
	c, candidate := &n.elections.nodes[id], n.node(id)
	if !candidate.Up() {
		return setbacks{}
	}
	all := c.canvass.setbacks
	for voter := range (nodeset.UpTo(len(n.cluster.Nodes())) &^ all.voters() &^ c.canvass.voted).All() {
		node := n.node(voter)
		isAsked := c.canvass.requests[voter] != 0
		mustSave := c.role == core.Candidate && (voter == id || c.canvass.reached.Has(voter))
		switch {
		case isAsked && node.Paused():
			all.set(voter, voterPaused)
		case isAsked && node.Stuck(), mustSave && node.DiskHangs() && node.Saved().Vote.Term < c.term:
			all.set(voter, diskHung)
		}
	}
	if majority.Elects(candidate, ^all.voters()) {
		return setbacks{}
	}
	// Omit each kind of setback without which the node would still have lost.
	for why := range slices.Backward(all[:]) {
		rest := all
		rest[why] = 0
		if !majority.Elects(candidate, ^rest.voters()) {
			all = rest
		}
	}
	return all
}

func (s setbacks) voters() (all nodeset.Set) {
	for _, voters := range s {
		all |= voters
	}
	return all
}
