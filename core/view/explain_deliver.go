package view

import (
	"errors"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
)

// deliveryExplainer explains a message that reached its receiver.
type deliveryExplainer struct {
	*explainer
	m            *Message
	was, now     *Node             // the receiver before and after the delivery
	change       core.StateChanged // how the receiver's state changed; valid only if stateChanged is true
	stateChanged bool
	preface      string // an opening sentence about a new term or leader; may be empty
}

// explainDeliver explains what a message did at its receiver.
func (s *explainer) explainDeliver() (say.Text, say.Text) {
	m := s.message()
	if m.Local {
		return s.explainThreadResponse(m)
	}
	for _, fx := range s.effects {
		switch fx := fx.(type) {
		case core.MessageLost:
			if fx.Reason == core.LostReceiverDown {
				return s.explainLostMessage(fx), "Raft paper §5.5"
			}
			return s.explainLostMessage(fx), "Raft dissertation §3.7"
		case core.MessageRefused:
			if errors.Is(fx.Err, raft.ErrProposalDropped) {
				continue // explainProposal explains dropped proposals
			}
			if errors.Is(fx.Err, raft.ErrStepPeerNotFound) {
				return say.Fill("{receiver} ignores {message}, because {sender} isn’t in its configuration.", m.To, m.shortName(), m.From), "raft.RawNode.Step"
			}
			return say.Fill("{receiver}’s raft refuses {message}: {reason}.", m.To, m.shortName(), strings.TrimPrefix(fx.Err.Error(), "raft: ")), ""
		}
	}
	d := deliveryExplainer{explainer: s, m: m}
	d.was, _ = s.before.Node(m.To)
	d.now, _ = s.after.Node(m.To)
	d.change, d.stateChanged = s.lastStateChange(m.To)
	if m.Term != 0 && m.Term < d.was.Term && m.Type != raftpb.MsgPreVote.String() {
		return d.explainStaleTerm(), "Raft paper §5.1"
	}
	if m.isLeaderMessage() && d.was.Role == core.Leader.String() && m.Term == d.was.Term {
		return d.explainSecondLeader(), "Raft paper §5.2"
	}
	d.preface = d.describeNewTerm()
	if d.preface != "" && m.Response && m.Type != raftpb.MsgReadIndexResp.String() {
		return d.preface, "Raft paper §5.1"
	}
	if d.preface == "" {
		d.preface = d.describeNewLeader()
	}
	d.preface = say.Sentences(d.preface, d.describeOverriddenLease())
	explain, ok := messageExplainers[m.Type]
	if !ok {
		return say.Fill("{message} arrives at {receiver}.", m.shortName(), m.To), ""
	}
	text, source := explain(d)
	return say.Sentences(d.preface, text), source
}

// explainSecondLeader explains a leader's message that reaches another leader of the same term
// (raft.stepLeader has no case for it). That should be impossible, except for snapshots:
// any node may be told to send one, see core.SendSnapshot.
func (d deliveryExplainer) explainSecondLeader() string {
	m := d.m
	if m.Type == raftpb.MsgSnap.String() {
		return say.Fill("{receiver} is itself the leader for term {term}, so raft ignores {message}.", m.To, m.Term, m.shortName())
	}
	return say.Fill("{message} arrives, but {receiver} is itself the leader for term {term}. Two leaders in one term should be impossible, so raft ignores the message.", m.shortName(), m.To, m.Term)
}

// isLeaderMessage reports whether raft assumes that only leaders send this type of message.
func (m *Message) isLeaderMessage() bool {
	return m.Type == raftpb.MsgApp.String() || m.Type == raftpb.MsgHeartbeat.String() || m.Type == raftpb.MsgSnap.String()
}

// messageExplainers maps each type of message to the method that explains it.
var messageExplainers = map[string]func(deliveryExplainer) (string, string){
	"MsgVote":           deliveryExplainer.explainVoteRequest,
	"MsgPreVote":        deliveryExplainer.explainVoteRequest,
	"MsgVoteResp":       deliveryExplainer.explainVoteResponse,
	"MsgPreVoteResp":    deliveryExplainer.explainVoteResponse,
	"MsgApp":            deliveryExplainer.explainAppend,
	"MsgAppResp":        deliveryExplainer.explainAppendResponse,
	"MsgHeartbeat":      deliveryExplainer.explainHeartbeat,
	"MsgHeartbeatResp":  deliveryExplainer.explainHeartbeatResponse,
	"MsgSnap":           deliveryExplainer.explainSnapshot,
	"MsgProp":           deliveryExplainer.explainProposal,
	"MsgTimeoutNow":     deliveryExplainer.explainTimeoutNow,
	"MsgReadIndex":      deliveryExplainer.explainReadIndex,
	"MsgReadIndexResp":  deliveryExplainer.explainReadIndexResponse,
	"MsgTransferLeader": deliveryExplainer.explainTransferRequest,
}

// explainStaleTerm explains a message from an earlier term.
func (d deliveryExplainer) explainStaleTerm() string {
	template := say.Text("{message} is from term {old}, but {node} is already in term {term}, so {node} ignores it.")
	if !d.raftLogged(d.m.To, "ignored a %s message with lower term", d.m.Type) {
		// With PreVote or CheckQuorum, raft responds to an old leader, which could not learn
		// about the later term otherwise.
		template = say.Text("{message} is from term {old}, but {node} is already in term {term}. {node} will let {sender} know.")
	}
	return say.Fill(template, d.m.shortName(), d.m.Term, d.m.To, d.was.Term, d.m.From)
}

// describeNewTerm explains how a message from a later term turns its receiver into a follower;
// "" if the receiver stays in its term, or campaigns because it was ordered to.
func (d deliveryExplainer) describeNewTerm() string {
	if !d.stateChanged || d.m.Term <= d.change.Before.Term || d.change.After.Role != core.Follower {
		return ""
	}
	var template say.Text
	switch was, follows := d.change.Before.Role, d.change.After.Leader == d.m.From; {
	case was == core.Follower && follows:
		return say.Fill("{message} is from term {term}, so {node} moves on to that term and follows {leader}.", d.m.shortName(), d.m.Term, d.m.To, d.m.From)
	case was == core.Follower:
		template = say.Text("{message} is from term {term}, so {node} moves on to that term.")
	case was == core.Leader && follows:
		template = say.Text("{message} is from term {term}, so {node} steps down as the leader for term {old} and follows {leader}.")
	case was == core.Leader:
		template = say.Text("{message} is from term {term}, so {node} steps down as the leader for term {old} and becomes a follower.")
	case follows:
		template = say.Text("{message} is from term {term}, so {node} stops campaigning in term {old} and follows {leader}.")
	default:
		template = say.Text("{message} is from term {term}, so {node} stops campaigning in term {old} and becomes a follower.")
	}
	return say.Fill(template, d.m.shortName(), d.m.Term, d.m.To, d.change.Before.Term, d.m.From)
}

// describeNewLeader explains how the receiver learns who leads its current term. raft assumes that
// the sender of any append request, heartbeat or snapshot is the leader.
func (d deliveryExplainer) describeNewLeader() string {
	before, after := d.change.Before, d.change.After
	if !d.stateChanged || before.Leader == after.Leader || after.Leader != d.m.From || after.Role != core.Follower {
		return ""
	}
	var template say.Text
	switch isSnapshot := d.m.Type == raftpb.MsgSnap.String(); {
	case before.Leader != 0:
		template = say.Text("{node} concludes from {message} that {leader} is the leader for term {term}, so it no longer follows {old}.")
	case before.Role == core.Follower && isSnapshot:
		template = say.Text("{node} concludes from {message} that {leader} is the leader for term {term}.")
	case before.Role == core.Follower:
		template = say.Text("{node} learns from {message} that {leader} is the leader for term {term}.")
	case isSnapshot:
		template = say.Text("{node} concludes from {message} that {leader} is the leader for term {term}, so it stops campaigning and follows {leader}.")
	default:
		template = say.Text("{node} learns from {message} that {leader} is the leader for term {term}, so it stops campaigning and follows {leader}.")
	}
	return say.Fill(template, d.m.To, d.m.shortName(), d.m.From, d.m.Term, before.Leader)
}

func (d deliveryExplainer) explainVoteRequest() (say.Text, say.Text) {
	m, source := d.m, say.Text("Raft paper §5.2, §5.4.1")
	pre := m.Type == raftpb.MsgPreVote.String()
	if pre {
		source = say.Text("Raft dissertation §9.6")
	}
	if text := d.explainVoteWithoutRule(pre); text != "" {
		return text, source
	}
	switch {
	case d.raftLogged(m.To, "lease is not expired") && d.was.Role == core.Leader.String():
		return say.Fill("{receiver} is the leader, so it ignores {message} (CheckQuorum).", m.To, m.shortName()), "Raft dissertation §4.2.3"
	case d.raftLogged(m.To, "lease is not expired"):
		return say.Fill("{receiver} ignores {message}, because it has heard from {leader} within an election timeout (CheckQuorum).", m.To, m.shortName(), d.was.Leader), "Raft dissertation §4.2.3"
	case d.raftLogged(m.To, "cast %s for", m.Type) && pre:
		return say.Fill("{receiver} would vote for {sender} in term {term}, because {sender}’s log is at least as up to date as its own. {receiver} doesn’t change its term or its vote yet.", m.To, m.From, m.Term), source
	case d.raftLogged(m.To, "cast %s for", m.Type):
		return say.Fill("{receiver} votes for {sender}: it remembers no other vote in term {term}, and {sender}’s log is at least as up to date as its own. The response has to wait until the vote is on disk.", m.To, m.From, m.Term), source
	case d.raftLogged(m.To, "rejected %s from", m.Type) && pre:
		return say.Fill("{receiver} wouldn’t vote for {sender} in term {term}: {reason}.", m.To, m.From, m.Term, d.voteRejectionReason()), source
	case d.raftLogged(m.To, "rejected %s from", m.Type):
		return say.Fill("{receiver} refuses to vote for {sender} in term {term}: {reason}.", m.To, m.From, m.Term, d.voteRejectionReason()), source
	}
	return say.Fill("{message} arrives.", m.fullName()), source
}

// voteRejectionReason says why a vote was refused. It checks the rules of raft.Step in the same
// order.
func (d deliveryExplainer) voteRejectionReason() say.Text {
	switch spent := d.describeSpentVote(); {
	case d.m.Term < d.was.Term:
		return say.Fill("it’s already in term {term}", d.was.Term) // Translators: The {reason} in a sentence; "it" is the node.
	case spent != "" && !d.was.Lacks(core.RuleOneVote):
		return spent
	case d.was.Lacks(core.RuleLastTermFirst):
		return "its own log is longer" // Translators: The {reason} in a sentence; "it" is the node.
	case d.was.awaitsSnapshot():
		return "its own log is more up to date, with the snapshot that it still has to install" // Translators: The {reason} in a sentence; "it" is the node.
	}
	return say.Fill("its own log is more up to date, and ends with entry {entry}", logIDText(d.was.Log.Last())) // Translators: The {reason} in a sentence; "it" is the node.
}

// describeSpentVote says why the receiver of a vote request has no vote left in the request's term; "" if it has one.
func (d deliveryExplainer) describeSpentVote() say.Text {
	switch was := d.was; {
	case was.Term != d.m.Term:
	case was.Vote == d.m.To:
		return "it has already voted for itself" // Translators: The {reason} in a sentence; "it" is the node.
	case was.Vote != 0 && was.Vote != d.m.From:
		return say.Fill("it has already voted for {candidate}", was.Vote) // Translators: The {reason} in a sentence; "it" is the node.
	case was.Vote == 0 && was.Leader != 0:
		return say.Fill("{leader} is already the leader for that term", was.Leader) // Translators: The {reason} in a sentence; "it" is the node.
	}
	return ""
}

func (d deliveryExplainer) explainVoteResponse() (string, string) {
	m, source := d.m, say.Text("Raft paper §5.2")
	arrives := say.Fill("{sender}’s vote arrives.", m.From)
	pre := m.Type == raftpb.MsgPreVoteResp.String()
	switch {
	case m.Reject:
		arrives = say.Fill("{sender}’s refusal arrives.", m.From)
	case pre:
		arrives = say.Fill("{sender}’s response arrives: it would vote for {receiver}.", m.From, m.To)
	}
	if pre {
		source = say.Text("Raft dissertation §9.6")
	}
	asking := d.now.Role == core.Candidate.String() && !pre || d.now.Role == core.PreCandidate.String() && pre
	switch {
	case d.ignores(core.RuleMajorityVote):
		return say.Sentences(arrives, d.describeMinorityWin()), source
	case d.stateChanged && d.change.After.Role == core.Leader:
		return say.Sentences(arrives, say.Fill("Now {receiver} has a majority, and is the leader for term {term}. Like every new leader, it starts with an empty entry.", m.To, d.change.After.Term)), source
	case d.stateChanged && d.change.Before.Role == core.PreCandidate && d.change.After.Role == core.Candidate:
		return say.Sentences(arrives, say.Fill("So would a majority, so {receiver} becomes a candidate in term {term} and votes for itself.", m.To, d.change.After.Term)), source
	case d.stateChanged && d.change.After.Role == core.Follower && d.change.Before.Role != core.Follower:
		return say.Sentences(arrives, say.Fill("{receiver} can no longer win and becomes a follower again.", m.To)), source
	case asking:
		return say.Sentences(arrives, fullStop(d.now.voteCountText())), source
	case d.now.Role == core.Leader.String():
		return say.Sentences(arrives, say.Fill("{receiver} is already the leader, so nothing changes.", m.To)), source
	}
	return say.Sentences(arrives, say.Fill("{receiver} isn’t waiting for it, so nothing changes.", m.To)), source
}

// voteCountText counts a candidate's votes: "S3 has 2 of the 3 votes it needs". A joint
// configuration needs two majorities, so it names the voters instead.
func (n *Node) voteCountText() string {
	c := n.Campaign
	pre := n.Role == core.PreCandidate.String()
	granted, needed := ballotsText(len(c.Granted), pre), ballotsText(c.Needed, pre)
	switch {
	case len(n.Membership.Outgoing) == 0:
		return say.Fill("{node} has {granted} of the {votes} it needs", n.ID, len(c.Granted), needed) // Translators: {granted} is a number, and {votes} is like "3 votes".
	case n.Lacks(core.RuleMajorityVote):
		return say.Fill("{node} has {votes} so far, from {voters}; it needs one less than a majority of each of the two configurations", n.ID, granted, listNodes(c.Granted))
	}
	return say.Fill("{node} has {votes} so far, from {voters}; it needs a majority of each of the two configurations", n.ID, granted, listNodes(c.Granted))
}

func ballotsText(n int, pre bool) say.Text {
	if pre {
		return say.Count(n, "{n} pre-vote", "{n} pre-votes")
	}
	return say.Count(n, "{n} vote", "{n} votes")
}
