package narration

import (
	"cmp"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
)

// Sending is what a leader did in one event about a follower that lacks entries (raft.maybeSendAppend).
type Sending struct {
	Kind        SendingKind
	Leader      core.NodeID
	Progress    view.Progress // the follower's, after the event
	First, Last core.Index    // for SendsEntries: the entries that it sent
}

// SendingKind says what the leader sent, or why it sent no entries. The zero value means that it decided nothing.
type SendingKind uint8

const (
	SendsEntries SendingKind = iota + 1
	SendsProbe
	SendsSnapshot
	WindowFull
	AwaitsProbe
	AwaitsSnapshot
	AwaitsActivity // the follower needs a snapshot, but hasn't been heard from lately
)

// SendingTo returns what a leader decided in the event about sending entries to a follower.
func (m *Moment) SendingTo(leader, follower core.NodeID) Sending {
	before, after := &m.Before.Nodes[leader-1], &m.After.Nodes[leader-1]
	was, now, last := ProgressOf(before, follower), ProgressOf(after, follower), after.Log.Last().Index
	message := cmp.Or(m.message(), &view.Message{})
	hasMoved := now.Match != was.Match || now.Next != was.Next || now.State != was.State
	hasArrived := message.From == follower && message.Term == after.Term && m.Effects.First(core.KindMessageLost) == nil
	isHeard := hasArrived && (hasType(message, raftpb.MsgHeartbeatResp) || hasType(message, raftpb.MsgAppResp) && hasMoved)
	hasTried := isHeard || was.Node == 0 || last > before.Log.Last().Index
	if !hasTried || now.Node == 0 || now.Match >= last {
		return Sending{}
	}
	s := Sending{Leader: leader, Progress: now, First: now.Match + 1, Last: now.Next - 1}
	if was.State == "StateReplicate" {
		s.First = max(s.First, was.Next)
	}
	switch {
	case now.State == "StateSnapshot" && was.State == "StateSnapshot":
		s.Kind = AwaitsSnapshot
	case now.State == "StateSnapshot":
		s.Kind = SendsSnapshot
	case now.State == "StateReplicate" && s.First <= s.Last:
		s.Kind = SendsEntries
	case !now.Paused && !now.Active && now.Next <= after.Log.Compacted.Index:
		s.Kind = AwaitsActivity
	case !now.Paused, now.Next > last: // Flow control holds nothing back, or every entry has been sent.
	case now.State == "StateReplicate":
		s.Kind = WindowFull
	case was.Paused && !isHeard:
		s.Kind = AwaitsProbe
	default:
		s.Kind = SendsProbe
	}
	return s
}

// TellSending describes what a leader decided in an event about sending entries to a follower.
func TellSending(m *Moment, s Sending) *Description {
	desc := TellEvent(m, nil)
	p := s.Progress
	desc.Count.Node, desc.Progress = s.Leader, Progress{Leader: s.Leader, Follower: p.Node}
	desc.Headline = say.Fill("{leader} sends {follower} no entries", s.Leader, p.Node)
	switch s.Kind {
	case SendsEntries:
		desc.Headline = say.Fill("{leader} sends {follower} entries up to index {index}", s.Leader, p.Node, s.Last)
		desc.Sentence = say.Fill("{follower} has acknowledged up to index {index} so far, and {leader} doesn’t wait for the rest before it sends more.", p.Node, p.Match, s.Leader)
		if p.Paused {
			desc.Sentence = say.Fill("{follower} has acknowledged up to index {index} so far. The window is now full, so any later entries have to wait.", p.Node, p.Match)
		}
	case SendsProbe:
		desc.Headline = say.Fill("{leader} probes {follower}’s log", s.Leader, p.Node)
		desc.Sentence = say.Fill("It doesn’t know where their logs match, so it sends one append request, from index {index} on, and waits for an answer.", p.Next)
	case SendsSnapshot:
		desc.Headline = say.Fill("{leader} sends {follower} a snapshot", s.Leader, p.Node)
		desc.Sentence = say.Fill("Its log no longer has the entries that {follower} needs next. It sends no more entries until it learns whether the snapshot has arrived.", p.Node)
	case WindowFull:
		desc.Sentence = say.Count(p.Inflight,
			"Its window is full: {n} append request to {follower} is unacknowledged. So the entries from index {index} on have to wait.",
			"Its window is full: {n} append requests to {follower} are unacknowledged. So the entries from index {index} on have to wait.", p.Node, p.Next)
	case AwaitsProbe:
		desc.Sentence = say.Fill("It doesn’t know where their logs match, and first waits for {follower} to answer its probe or a heartbeat.", p.Node)
	case AwaitsSnapshot:
		desc.Sentence = say.Fill("It first waits to learn whether {follower} got its snapshot.", p.Node)
	case AwaitsActivity:
		desc.Sentence = say.Fill("{follower} needs a snapshot, and a leader sends one only to a follower that it has heard from lately.", p.Node)
	}
	return desc
}
