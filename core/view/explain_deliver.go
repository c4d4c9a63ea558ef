package view

import (
	"errors"
	"fmt"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// deliveryExplainer explains a message that reached its receiver.
type deliveryExplainer struct {
	*explainer
	m            *Message
	was, now     *Node             // the receiver before and after the delivery
	change       core.StateChanged // how the receiver's state changed; valid only if stateChanged is true
	stateChanged bool
	preface      string // an opening sentence about a new term or leader, without its full stop; may be empty
}

// explainDeliver explains what a message did at its receiver.
func (s *explainer) explainDeliver() (string, string) {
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
				return fmt.Sprintf("%v ignores %s, because %v isn’t in its configuration.", m.To, m.shortName(), m.From), "raft.RawNode.Step"
			}
			return fmt.Sprintf("%v’s raft refuses %s: %s.", m.To, m.shortName(), strings.TrimPrefix(fx.Err.Error(), "raft: ")), ""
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
		return d.preface + ".", "Raft paper §5.1"
	}
	if d.preface == "" {
		d.preface = d.describeNewLeader()
	}
	explain, ok := messageExplainers[m.Type]
	if !ok {
		return fmt.Sprintf("%s arrives at %v.", m.shortName(), m.To), ""
	}
	text, source := explain(d)
	if d.preface != "" {
		text = d.preface + ". " + text
	}
	return text, source
}

// explainSecondLeader explains a leader's message that reaches another leader of the same term
// (raft.stepLeader has no case for it). That should be impossible, except for snapshots:
// any node may be told to send one, see core.SendSnapshot.
func (d deliveryExplainer) explainSecondLeader() string {
	m := d.m
	if m.Type == raftpb.MsgSnap.String() {
		return fmt.Sprintf("%v is itself the leader for term %d, so raft ignores %s.", m.To, m.Term, m.shortName())
	}
	return fmt.Sprintf("%s arrives, but %v is itself the leader for term %d. Two leaders in one term should be impossible, so raft ignores the message.", m.shortName(), m.To, m.Term)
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
	text := fmt.Sprintf("%s is from term %d, but %v is already in term %d", d.m.shortName(), d.m.Term, d.m.To, d.was.Term)
	if d.raftLogged(d.m.To, "ignored a %s message with lower term", d.m.Type) {
		return fmt.Sprintf("%s, so %v ignores it.", text, d.m.To)
	}
	// With PreVote or CheckQuorum, raft responds to an old leader, which could not learn
	// about the later term otherwise.
	return fmt.Sprintf("%s. %v will let %v know.", text, d.m.To, d.m.From)
}

// describeNewTerm explains how a message from a later term turns its receiver into a follower;
// "" if the receiver stays in its term, or campaigns because it was ordered to.
func (d deliveryExplainer) describeNewTerm() string {
	if !d.stateChanged || d.m.Term <= d.change.Before.Term || d.change.After.Role != core.Follower {
		return ""
	}
	text := fmt.Sprintf("%s is from term %d, so %v", d.m.shortName(), d.m.Term, d.m.To)
	follows := d.change.After.Leader == d.m.From
	if d.change.Before.Role == core.Follower {
		text += " moves on to that term"
		if follows {
			text += fmt.Sprintf(" and follows %v", d.m.From)
		}
		return text
	}
	text += fmt.Sprintf(" %s term %d and ", stepDownPhrase(d.change.Before.Role), d.change.Before.Term)
	if follows {
		return text + fmt.Sprintf("follows %v", d.m.From)
	}
	return text + "becomes a follower"
}

// stepDownPhrase returns the phrase for a leader or candidate that gives up its role. The phrase is
// followed by "term N".
func stepDownPhrase(r core.Role) string {
	if r == core.Leader {
		return "steps down as the leader for"
	}
	return "stops campaigning in"
}

// describeNewLeader explains how the receiver learns who leads its current term. raft assumes that
// the sender of any append request, heartbeat or snapshot is the leader.
func (d deliveryExplainer) describeNewLeader() string {
	before, after := d.change.Before, d.change.After
	if !d.stateChanged || before.Leader == after.Leader || after.Leader != d.m.From || after.Role != core.Follower {
		return ""
	}
	learns := "learns"
	if d.m.Type == raftpb.MsgSnap.String() {
		learns = "concludes"
	}
	switch {
	case before.Leader != 0:
		return fmt.Sprintf("%v concludes from %s that %v is the leader for term %d, so it no longer follows %v", d.m.To, d.m.shortName(), d.m.From, d.m.Term, before.Leader)
	case before.Role == core.Follower:
		return fmt.Sprintf("%v %s from %s that %v is the leader for term %d", d.m.To, learns, d.m.shortName(), d.m.From, d.m.Term)
	}
	return fmt.Sprintf("%v %s from %s that %v is the leader for term %d, so it stops campaigning and follows %v", d.m.To, learns, d.m.shortName(), d.m.From, d.m.Term, d.m.From)
}

func (d deliveryExplainer) explainVoteRequest() (string, string) {
	m, source := d.m, "Raft paper §5.2, §5.4.1"
	pre := m.Type == raftpb.MsgPreVote.String()
	if pre {
		source = "Raft dissertation §9.6"
	}
	if text := d.explainVoteWithoutRule(pre); text != "" {
		return text, source
	}
	switch {
	case d.raftLogged(m.To, "lease is not expired") && d.was.Role == core.Leader.String():
		return fmt.Sprintf("%v is the leader, so it ignores %s (CheckQuorum).", m.To, m.shortName()), "Raft dissertation §4.2.3"
	case d.raftLogged(m.To, "lease is not expired"):
		return fmt.Sprintf("%v ignores %s, because it has heard from %v within an election timeout (CheckQuorum).", m.To, m.shortName(), d.was.Leader), "Raft dissertation §4.2.3"
	case d.raftLogged(m.To, "cast %s for", m.Type) && pre:
		return fmt.Sprintf("%v would vote for %v in term %d, because %v’s log is at least as up to date as its own. %v doesn’t change its term or its vote yet.", m.To, m.From, m.Term, m.From, m.To), source
	case d.raftLogged(m.To, "cast %s for", m.Type):
		return fmt.Sprintf("%v votes for %v: it remembers no other vote in term %d, and %v’s log is at least as up to date as its own. The response has to wait until the vote is on disk.", m.To, m.From, m.Term, m.From), source
	case d.raftLogged(m.To, "rejected %s from", m.Type) && pre:
		return fmt.Sprintf("%v wouldn’t vote for %v in term %d: %s.", m.To, m.From, m.Term, d.voteRejectionReason()), source
	case d.raftLogged(m.To, "rejected %s from", m.Type):
		return fmt.Sprintf("%v refuses to vote for %v in term %d: %s.", m.To, m.From, m.Term, d.voteRejectionReason()), source
	}
	return fmt.Sprintf("%s arrives.", m.fullName()), source
}

// voteRejectionReason says why a vote was refused. It checks the rules of raft.Step in the same
// order.
func (d deliveryExplainer) voteRejectionReason() string {
	switch spent := d.describeSpentVote(); {
	case d.m.Term < d.was.Term:
		return fmt.Sprintf("it’s already in term %d", d.was.Term)
	case spent != "" && !d.was.Lacks(core.RuleOneVote):
		return spent
	case d.was.Lacks(core.RuleLastTermFirst):
		return "its own log is longer"
	case d.was.awaitsSnapshot():
		return "its own log is more up to date, with the snapshot that it still has to install"
	}
	return fmt.Sprintf("its own log is more up to date, and ends with entry %s", logIDText(d.was.Log.Last()))
}

// describeSpentVote says why the receiver of a vote request has no vote left in the request's term; "" if it has one.
func (d deliveryExplainer) describeSpentVote() string {
	switch was := d.was; {
	case was.Term != d.m.Term:
	case was.Vote == d.m.To:
		return "it has already voted for itself"
	case was.Vote != 0 && was.Vote != d.m.From:
		return fmt.Sprintf("it has already voted for %v", was.Vote)
	case was.Vote == 0 && was.Leader != 0:
		return fmt.Sprintf("%v is already the leader for that term", was.Leader)
	}
	return ""
}

func (d deliveryExplainer) explainVoteResponse() (string, string) {
	m, source := d.m, "Raft paper §5.2"
	arrives := fmt.Sprintf("%v’s vote arrives", m.From)
	pre := m.Type == raftpb.MsgPreVoteResp.String()
	switch {
	case m.Reject:
		arrives = fmt.Sprintf("%v’s refusal arrives", m.From)
	case pre:
		arrives = fmt.Sprintf("%v’s response arrives: it would vote for %v", m.From, m.To)
	}
	if pre {
		source = "Raft dissertation §9.6"
	}
	asking := d.now.Role == core.Candidate.String() && !pre || d.now.Role == core.PreCandidate.String() && pre
	switch {
	case d.ignores(core.RuleMajorityVote):
		return arrives + "." + d.describeMinorityWin(), source
	case d.stateChanged && d.change.After.Role == core.Leader:
		return fmt.Sprintf("%s. Now %v has a majority, and is the leader for term %d. Like every new leader, it starts with an empty entry.", arrives, m.To, d.change.After.Term), source
	case d.stateChanged && d.change.Before.Role == core.PreCandidate && d.change.After.Role == core.Candidate:
		return fmt.Sprintf("%s. So would a majority, so %v becomes a candidate in term %d and votes for itself.", arrives, m.To, d.change.After.Term), source
	case d.stateChanged && d.change.After.Role == core.Follower && d.change.Before.Role != core.Follower:
		return fmt.Sprintf("%s. %v can no longer win and becomes a follower again.", arrives, m.To), source
	case asking:
		return fmt.Sprintf("%s. %s.", arrives, d.now.voteCountText()), source
	case d.now.Role == core.Leader.String():
		return fmt.Sprintf("%s. %v is already the leader, so nothing changes.", arrives, m.To), source
	}
	return fmt.Sprintf("%s. %v isn’t waiting for it, so nothing changes.", arrives, m.To), source
}

// voteCountText counts a candidate's votes: "S3 has 2 of the 3 votes it needs". A joint
// configuration needs two majorities, so it names the voters instead.
func (n *Node) voteCountText() string {
	c := n.Campaign
	noun := "vote"
	if n.Role == core.PreCandidate.String() {
		noun = "pre-vote"
	}
	if len(n.Membership.Outgoing) > 0 {
		needs := "a majority"
		if n.Lacks(core.RuleMajorityVote) {
			needs = "one less than a majority"
		}
		return fmt.Sprintf("%v has %s so far, of %s; it needs %s of each of the two configurations", n.ID, english.Count(len(c.Granted), noun), listNodes(c.Granted), needs)
	}
	return fmt.Sprintf("%v has %d of the %s it needs", n.ID, len(c.Granted), english.Count(c.Needed, noun))
}
