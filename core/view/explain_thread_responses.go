package view

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/logged"
	"glassraft/core/say"
)

// This file explains the responses from a node's threads to its own raft, such as MsgStorageAppendResp. With
// core.Options.QueueResponses, they are in flight like other messages until an event delivers them.

// threadName names the thread that responds: "S1’s append thread".
func (m *Message) threadName() string {
	if m.is(raftpb.MsgStorageApplyResp) {
		return say.Fill("{sender}’s apply thread", m.From)
	}
	return say.Fill("{sender}’s append thread", m.From)
}

// threadResponseText describes a thread's response: "S1’s append thread tells raft that ...".
func (m *Message) threadResponseText() string {
	switch thread := m.threadName(); m.Type {
	case raftpb.MsgStorageAppendResp.String(): // The library never sends one that confirms nothing.
		if m.Snapshot {
			return say.Fill("{thread} tells raft that a snapshot is on disk, along with the log up to index {index}.", thread, m.Index)
		}
		return say.Fill("{thread} tells raft that the log up to index {index} is on disk.", thread, m.Index)
	case raftpb.MsgStorageApplyResp.String():
		return say.Fill("{thread} tells raft that everything up to index {index} is applied.", thread, m.Index)
	case raftpb.MsgAppResp.String():
		return say.Fill("{thread} tells raft that {receiver}’s own copy of index {index} is on disk.", thread, m.To, m.Index)
	case raftpb.MsgVoteResp.String():
		return say.Fill("{thread} tells raft that {receiver}’s vote for itself is on disk.", thread, m.To)
	default: // MsgPreVoteResp
		return say.Fill("{thread} tells raft that {receiver} would vote for itself.", thread, m.To)
	}
}

// explainThreadResponse explains what a thread's response did.
func explainThreadResponse(s nodeStep, m *Message) (say.Text, say.Text) {
	source := say.Text("raft.Config.AsyncStorageWrites")
	for _, fx := range s.effects {
		switch fx := fx.(type) {
		case core.MessageLost:
			return say.Fill("A response from {thread} is lost, because {receiver} is down.", m.threadName(), m.To), source
		case core.MessageRefused:
			return say.Sentences(m.threadResponseText(), say.Fill("Raft refuses the message: {reason}.", raftErrorText(fx.Err))), source
		}
	}
	text := m.threadResponseText()
	if logged.Contains(s.effects, logged.EarlierTerm, m.Type) {
		return say.Sentences(text, say.Fill("That response is from term {old}, but {receiver} is now in term {term}, so raft ignores it.", m.Term, m.To, s.now.Term)), source
	}
	return say.Sentences(text, describeIgnoredWrite(s), describeSelfAcknowledgement(s), describeConsequences(s)), source
}

// describeUndeliveredResponse says that raft still has to receive a response from a thread; "" if the
// event sent none.
func describeUndeliveredResponse(s *step) say.Text {
	for _, fx := range s.effects {
		if fx, ok := fx.(core.MessageSent); ok && fx.Message.Local() {
			return "Its raft hasn’t heard about that yet."
		}
	}
	return ""
}

// describeLostResponses counts the responses from threads that were still on their way when the
// node went down.
func describeLostResponses(s *step) say.Text {
	responses := 0
	for _, fx := range s.effects.Of(core.KindMessageLost) {
		if fx.(core.MessageLost).Message.Local() {
			responses++
		}
	}
	if responses == 0 {
		return ""
	}
	return say.Count(responses, "One response from before the crash is lost.", "{n} responses from before the crash are lost.")
}
