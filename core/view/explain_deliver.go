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

// delivered is the story of a message that reached its receiver.
type delivered struct {
	*story
	m        *Message
	was, now *Node             // the receiver before and after
	stepped  core.StateChanged // how the receiver's state changed, if moved
	moved    bool
	preface  string // a first sentence, without its full stop, on the message's term or sender; may be empty
}

// deliver explains what a message did at its receiver.
func (s *story) deliver() (string, string) {
	m := s.message()
	if m.Local {
		return s.local(m)
	}
	for _, fx := range s.effects {
		switch fx := fx.(type) {
		case core.MessageLost:
			if fx.Reason == core.LostReceiverDown {
				return s.lost(fx), "Raft paper §5.5"
			}
			return s.lost(fx), "Raft dissertation §3.7"
		case core.MessageRefused:
			if errors.Is(fx.Err, raft.ErrProposalDropped) {
				continue // explained by proposal
			}
			if errors.Is(fx.Err, raft.ErrStepPeerNotFound) {
				return fmt.Sprintf("%v ignores %s, because %v isn’t in its configuration.", m.To, m.title(), m.From), "raft.RawNode.Step"
			}
			return fmt.Sprintf("%v’s raft refuses %s: %s.", m.To, m.title(), strings.TrimPrefix(fx.Err.Error(), "raft: ")), ""
		}
	}
	d := delivered{story: s, m: m}
	d.was, _ = s.before.Node(m.To)
	d.now, _ = s.after.Node(m.To)
	d.stepped, d.moved = s.changed(m.To)
	if m.Term != 0 && m.Term < d.was.Term && m.Type != raftpb.MsgPreVote.String() {
		return d.late(), "Raft paper §5.1"
	}
	if m.fromLeader() && d.was.Role == core.Leader.String() && m.Term == d.was.Term {
		return d.rival(), "Raft paper §5.2"
	}
	d.preface = d.newTerm()
	if d.preface != "" && m.Response && m.Type != raftpb.MsgReadIndexResp.String() {
		return d.preface + ".", "Raft paper §5.1"
	}
	if d.preface == "" {
		d.preface = d.follows()
	}
	teller, ok := tellers[m.Type]
	if !ok {
		return fmt.Sprintf("%s arrives at %v.", m.title(), m.To), ""
	}
	text, source := teller(d)
	if d.preface != "" {
		text = d.preface + ". " + text
	}
	return text, source
}

// rival explains a message that reaches the leader of a term, although only that
// term's leader could send it (raft.stepLeader has no case for it). Snapshots are an
// exception: any node may be told to send one, see core.SendSnapshot.
func (d delivered) rival() string {
	m := d.m
	if m.Type == raftpb.MsgSnap.String() {
		return fmt.Sprintf("%v is itself the leader for term %d, so raft ignores %s.", m.To, m.Term, m.title())
	}
	return fmt.Sprintf("%s arrives, but %v is itself the leader for term %d. Two leaders in one term should be impossible, so raft ignores the message.", m.title(), m.To, m.Term)
}

// fromLeader reports whether raft believes that only leaders send this type of
// message.
func (m *Message) fromLeader() bool {
	return m.Type == raftpb.MsgApp.String() || m.Type == raftpb.MsgHeartbeat.String() || m.Type == raftpb.MsgSnap.String()
}

// tellers maps each type of message to the method that explains it.
var tellers = map[string]func(delivered) (string, string){
	"MsgVote":           delivered.vote,
	"MsgPreVote":        delivered.vote,
	"MsgVoteResp":       delivered.voteResp,
	"MsgPreVoteResp":    delivered.voteResp,
	"MsgApp":            delivered.app,
	"MsgAppResp":        delivered.appResp,
	"MsgHeartbeat":      delivered.heartbeat,
	"MsgHeartbeatResp":  delivered.heartbeatResp,
	"MsgSnap":           delivered.snapshot,
	"MsgProp":           delivered.proposal,
	"MsgTimeoutNow":     delivered.timeoutNow,
	"MsgReadIndex":      delivered.readIndex,
	"MsgReadIndexResp":  delivered.readIndexResp,
	"MsgTransferLeader": delivered.transfer,
}

// late explains a message from an earlier term.
func (d delivered) late() string {
	text := fmt.Sprintf("%s is from term %d, but %v is already in term %d", d.m.title(), d.m.Term, d.m.To, d.was.Term)
	if d.logged(d.m.To, "ignored a %s message with lower term", d.m.Type) {
		return fmt.Sprintf("%s, so %v ignores it.", text, d.m.To)
	}
	// With PreVote or CheckQuorum, raft responds to an old leader, which could not learn
	// about the later term otherwise.
	return fmt.Sprintf("%s. %v will let %v know.", text, d.m.To, d.m.From)
}

// newTerm explains how a message from a later term turns its receiver into a follower;
// "" if the receiver stays in its term, or campaigns because it was ordered to.
func (d delivered) newTerm() string {
	if !d.moved || d.m.Term <= d.stepped.Before.Term || d.stepped.After.Role != core.Follower {
		return ""
	}
	text := fmt.Sprintf("%s is from term %d, so %v", d.m.title(), d.m.Term, d.m.To)
	follows := d.stepped.After.Leader == d.m.From
	if d.stepped.Before.Role == core.Follower {
		text += " moves on to that term"
		if follows {
			text += fmt.Sprintf(" and follows %v", d.m.From)
		}
		return text
	}
	text += fmt.Sprintf(" %s term %d and ", leaves(d.stepped.Before.Role), d.stepped.Before.Term)
	if follows {
		return text + fmt.Sprintf("follows %v", d.m.From)
	}
	return text + "becomes a follower"
}

// leaves says how a leader or a candidate gives up its role, in words that lead to a term.
func leaves(r core.Role) string {
	if r == core.Leader {
		return "steps down as the leader for"
	}
	return "stops campaigning in"
}

// follows explains how the receiver finds the leader of the term that it is in. raft
// believes that any sender of a leader's messages leads.
func (d delivered) follows() string {
	before, after := d.stepped.Before, d.stepped.After
	if !d.moved || before.Leader == after.Leader || after.Leader != d.m.From || after.Role != core.Follower {
		return ""
	}
	learns := "learns"
	if d.m.Type == raftpb.MsgSnap.String() {
		learns = "concludes"
	}
	switch {
	case before.Leader != 0:
		return fmt.Sprintf("%v concludes from %s that %v is the leader for term %d, so it no longer follows %v", d.m.To, d.m.title(), d.m.From, d.m.Term, before.Leader)
	case before.Role == core.Follower:
		return fmt.Sprintf("%v %s from %s that %v is the leader for term %d", d.m.To, learns, d.m.title(), d.m.From, d.m.Term)
	}
	return fmt.Sprintf("%v %s from %s that %v is the leader for term %d, so it stops campaigning and follows %v", d.m.To, learns, d.m.title(), d.m.From, d.m.Term, d.m.From)
}

func (d delivered) vote() (string, string) {
	m, source := d.m, "Raft paper §5.2, §5.4.1"
	pre := m.Type == raftpb.MsgPreVote.String()
	if pre {
		source = "Raft dissertation §9.6"
	}
	switch {
	case d.logged(m.To, "lease is not expired") && d.was.Role == core.Leader.String():
		return fmt.Sprintf("%v is the leader, so it ignores %s (CheckQuorum).", m.To, m.title()), "Raft dissertation §4.2.3"
	case d.logged(m.To, "lease is not expired"):
		return fmt.Sprintf("%v ignores %s, because it has heard from %v within an election timeout (CheckQuorum).", m.To, m.title(), d.was.Leader), "Raft dissertation §4.2.3"
	case d.logged(m.To, "cast %s for", m.Type) && pre:
		return fmt.Sprintf("%v would vote for %v in term %d, because %v’s log is at least as up to date as its own. %v doesn’t change its term or its vote yet.", m.To, m.From, m.Term, m.From, m.To), source
	case d.logged(m.To, "cast %s for", m.Type):
		return fmt.Sprintf("%v votes for %v: it remembers no other vote in term %d, and %v’s log is at least as up to date as its own. The response has to wait until the vote is on disk.", m.To, m.From, m.Term, m.From), source
	case d.logged(m.To, "rejected %s from", m.Type) && pre:
		return fmt.Sprintf("%v wouldn’t vote for %v in term %d: %s.", m.To, m.From, m.Term, d.refusal()), source
	case d.logged(m.To, "rejected %s from", m.Type):
		return fmt.Sprintf("%v refuses to vote for %v in term %d: %s.", m.To, m.From, m.Term, d.refusal()), source
	}
	return fmt.Sprintf("%s arrives.", m.route()), source
}

// refusal says why a vote was refused. It checks the rules of raft.Step in the same
// order.
func (d delivered) refusal() string {
	switch was := d.was; {
	case d.m.Term < was.Term:
		return fmt.Sprintf("it’s already in term %d", was.Term)
	case was.Term == d.m.Term && was.Vote == d.m.To:
		return "it has already voted for itself"
	case was.Term == d.m.Term && was.Vote != 0 && was.Vote != d.m.From:
		return fmt.Sprintf("it has already voted for %v", was.Vote)
	case was.Term == d.m.Term && was.Vote == 0 && was.Leader != 0:
		return fmt.Sprintf("%v is already the leader for that term", was.Leader)
	}
	if d.was.awaitsSnapshot() {
		return "its own log is more up to date, with the snapshot that it still has to install"
	}
	return fmt.Sprintf("its own log is more up to date, and ends with entry %s", placeText(d.was.Log.Last()))
}

func (d delivered) voteResp() (string, string) {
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
	case d.moved && d.stepped.After.Role == core.Leader:
		return fmt.Sprintf("%s. Now %v has a majority, and is the leader for term %d. Like every new leader, it starts with an empty entry.", arrives, m.To, d.stepped.After.Term), source
	case d.moved && d.stepped.Before.Role == core.PreCandidate && d.stepped.After.Role == core.Candidate:
		return fmt.Sprintf("%s. So would a majority, so %v becomes a candidate in term %d and votes for itself.", arrives, m.To, d.stepped.After.Term), source
	case d.moved && d.stepped.After.Role == core.Follower && d.stepped.Before.Role != core.Follower:
		return fmt.Sprintf("%s. %v can no longer win and becomes a follower again.", arrives, m.To), source
	case asking:
		return fmt.Sprintf("%s. %s.", arrives, d.now.votes()), source
	case d.now.Role == core.Leader.String():
		return fmt.Sprintf("%s. %v is already the leader, so nothing changes.", arrives, m.To), source
	}
	return fmt.Sprintf("%s. %v isn’t waiting for it, so nothing changes.", arrives, m.To), source
}

// votes counts a candidate's votes: "S3 has 2 of the 3 votes it needs". A joint
// configuration needs two majorities, so it names the voters instead.
func (n *Node) votes() string {
	c := n.Campaign
	what := "vote"
	if n.Role == core.PreCandidate.String() {
		what = "pre-vote"
	}
	if len(n.Membership.Outgoing) > 0 {
		return fmt.Sprintf("%v has %s so far, of %s; it needs a majority of each of the two configurations", n.ID, english.Count(len(c.Granted), what), names(c.Granted))
	}
	return fmt.Sprintf("%v has %d of the %s it needs", n.ID, len(c.Granted), english.Count(c.Needed, what))
}
