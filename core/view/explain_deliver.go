package view

import (
	"errors"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/logged"
	"glassraft/core/say"
)

// This file explains what can happen with any delivered message: its term may be stale or new, and it may reveal a new
// leader. explainByType dispatches to the explanations for each type of message.

// delivery is the step of a node that has received a message.
type delivery struct {
	nodeStep
	m            *Message
	change       core.StateChanged // how the receiver's state changed; valid only if stateChanged is true
	stateChanged bool
	introduced   bool // true if a sentence about a new term or leader has named the message already
}

// explainDeliver explains what a message did at its receiver.
func explainDeliver(s *step) (say.Text, say.Text) {
	m := s.message()
	if m.Local {
		return explainThreadResponse(s.forNode(m.To), m)
	}
	for _, fx := range s.effects {
		switch fx := fx.(type) {
		case core.MessageLost:
			if fx.Reason == core.LostReceiverDown {
				return explainLostMessage(s, fx), "Raft paper §5.5"
			}
			return explainLostMessage(s, fx), "Raft dissertation §3.7"
		case core.MessageRefused:
			if !errors.Is(fx.Err, raft.ErrProposalDropped) { // explainProposal explains dropped proposals
				return explainRefusedMessage(m, fx.Err)
			}
		}
	}
	d := delivery{nodeStep: s.forNode(m.To), m: m}
	d.change, d.stateChanged = d.lastStateChange()
	return d.explain()
}

// explainRefusedMessage explains an error of raft.RawNode.Step.
func explainRefusedMessage(m *Message, err error) (say.Text, say.Text) {
	if errors.Is(err, raft.ErrStepPeerNotFound) {
		return say.Fill("{receiver} ignores {message}, because {sender} isn’t in its configuration.", m.To, m.shortName(), m.From), "raft.RawNode.Step"
	}
	return say.Fill("{receiver}’s raft refuses {message}: {reason}.", m.To, m.shortName(), raftErrorText(err)), ""
}

// raftErrorText returns an error of the library without the library's name.
func raftErrorText(err error) string { return strings.TrimPrefix(err.Error(), "raft: ") }

// explain follows raft.Step: it looks at the term first, and then at the type of the message.
func (d delivery) explain() (say.Text, say.Text) {
	m := d.m
	if m.Term != 0 && m.Term < d.was.Term && !m.is(raftpb.MsgPreVote) {
		return d.explainStaleTerm(), "Raft paper §5.1"
	}
	if m.isLeaderMessage() && d.was.hasRole(core.Leader) && m.Term == d.was.Term {
		return d.explainSecondLeader(), "Raft paper §5.2"
	}
	preface := d.describeNewTerm()
	if preface != "" && m.Response && !m.is(raftpb.MsgReadIndexResp) {
		return preface, "Raft paper §5.1"
	}
	if preface == "" {
		preface = d.describeNewLeader()
	}
	preface = say.Sentences(preface, d.describeOverriddenLease())
	d.introduced = preface != ""
	text, source := explainByType(d)
	return say.Sentences(preface, text), source
}

// describeArrival says that the message arrives, unless an earlier sentence has already named it.
func (d delivery) describeArrival() string {
	if d.introduced {
		return ""
	}
	return d.m.arrivalText()
}

// explainSecondLeader explains a leader's message that reaches another leader of the same term
// (raft.stepLeader has no case for it). That should be impossible, except for snapshots:
// any node may be told to send one, see core.SendSnapshot.
func (d delivery) explainSecondLeader() string {
	m := d.m
	if m.is(raftpb.MsgSnap) {
		return say.Fill("{receiver} is itself the leader for term {term}, so raft ignores {message}.", m.To, m.Term, m.shortName())
	}
	return say.Fill("{message} arrives, but {receiver} is itself the leader for term {term}. Two leaders in one term should be impossible, so raft ignores the message.", m.shortName(), m.To, m.Term)
}

// explainByType explains what is particular to the type of a message.
func explainByType(d delivery) (sentence, source string) {
	switch raftpb.MessageType(raftpb.MessageType_value[d.m.Type]) {
	case raftpb.MsgVote, raftpb.MsgPreVote:
		return newVoteExplainer(d).explain()
	case raftpb.MsgVoteResp, raftpb.MsgPreVoteResp:
		return explainVoteResponse(d)
	case raftpb.MsgApp:
		return newAppendExplainer(d).explain()
	case raftpb.MsgAppResp:
		return newResponseExplainer(d).explainAppendResponse()
	case raftpb.MsgHeartbeat:
		return explainHeartbeat(d)
	case raftpb.MsgHeartbeatResp:
		return newResponseExplainer(d).explainHeartbeatResponse()
	case raftpb.MsgSnap:
		return explainSnapshot(d)
	case raftpb.MsgProp:
		return explainProposal(d)
	case raftpb.MsgTimeoutNow:
		return explainTimeoutNow(d)
	case raftpb.MsgReadIndex:
		return explainReadIndex(d)
	case raftpb.MsgReadIndexResp:
		return explainReadIndexResponse(d)
	case raftpb.MsgTransferLeader:
		return explainTransferRequest(d)
	}
	return say.Fill("{message} arrives at {receiver}.", d.m.shortName(), d.m.To), ""
}

// explainStaleTerm explains a message from an earlier term.
func (d delivery) explainStaleTerm() string {
	m := d.m
	if !logged.Contains(d.effects, logged.EarlierTerm, m.Type) {
		// With PreVote or CheckQuorum, raft responds to an old leader, which could not learn
		// about the later term otherwise.
		return say.Fill("{message} is from term {old}, but {node} is already in term {term}. {node} will let {sender} know.", m.shortName(), m.Term, m.To, d.was.Term, m.From)
	}
	ignores := say.Fill("{message} is from term {old}, but {node} is already in term {term}, so {node} ignores it.", m.shortName(), m.Term, m.To, d.was.Term)
	return say.Sentences(ignores, d.describeUnannouncedTerm())
}

// describeNewTerm explains how a message from a later term turns its receiver into a follower;
// "" if the receiver stays in its term, or campaigns because it was ordered to.
func (d delivery) describeNewTerm() string {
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
func (d delivery) describeNewLeader() string {
	before, after := d.change.Before, d.change.After
	if !d.stateChanged || before.Leader == after.Leader || after.Leader != d.m.From || after.Role != core.Follower {
		return ""
	}
	var template say.Text
	switch isSnapshot := d.m.is(raftpb.MsgSnap); {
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

// describeOverriddenLease explains that a follower's lease doesn't apply to a vote request that is part of a leadership
// transfer (raft.Step); "" for other messages.
func (d delivery) describeOverriddenLease() string {
	follows := d.was.Leader != 0 && d.was.Leader != d.m.To
	skipsCheck := d.m.forTransfer && d.was.checkQuorum && d.m.Term > d.was.Term
	if !follows || !skipsCheck {
		return ""
	}
	return say.Fill("The request is part of a hand-over, which overrides {receiver}’s lease: it doesn’t matter how recently {receiver} has heard from {leader} (CheckQuorum).", d.m.To, d.was.Leader)
}
