package view

import (
	"fmt"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// This file explains the responses from a node's threads to its own raft, which travel as
// messages with core.Options.QueueResponses.

// threadName names the thread that responds: "S1’s append thread".
func (m *Message) threadName() string {
	if m.Type == raftpb.MsgStorageApplyResp.String() {
		return fmt.Sprintf("%v’s apply thread", m.From)
	}
	return fmt.Sprintf("%v’s append thread", m.From)
}

// threadResponseText describes a thread's response: "S1’s append thread tells raft that ...".
func (m *Message) threadResponseText() string {
	var clause string
	switch m.Type {
	case raftpb.MsgStorageAppendResp.String():
		clause = "that " + m.confirmedWriteText()
	case raftpb.MsgStorageApplyResp.String():
		clause = fmt.Sprintf("that everything up to index %d is applied", m.Index)
	case raftpb.MsgAppResp.String():
		clause = fmt.Sprintf("that %v’s own copy of index %d is on disk", m.To, m.Index)
	case raftpb.MsgVoteResp.String():
		clause = fmt.Sprintf("that %v’s vote for itself is on disk", m.To)
	case raftpb.MsgPreVoteResp.String():
		clause = fmt.Sprintf("that %v would vote for itself", m.To)
	}
	return fmt.Sprintf("%s tells raft %s", m.threadName(), clause)
}

// confirmedWriteText says what a MsgStorageAppendResp confirms. The library never sends one
// that confirms nothing.
func (m *Message) confirmedWriteText() string {
	if m.Snapshot {
		return fmt.Sprintf("a snapshot is on disk, along with the log up to index %d", m.Index)
	}
	return fmt.Sprintf("the log up to index %d is on disk", m.Index)
}

// explainThreadResponse explains what a thread's response did.
func (s *explainer) explainThreadResponse(m *Message) (string, string) {
	source := "raft.Config.AsyncStorageWrites"
	for _, fx := range s.effects {
		switch fx := fx.(type) {
		case core.MessageLost:
			return fmt.Sprintf("A response from %s is lost, because %v is down.", m.threadName(), m.To), source
		case core.MessageRefused:
			return fmt.Sprintf("%s. Raft refuses the message: %s.", m.threadResponseText(), strings.TrimPrefix(fx.Err.Error(), "raft: ")), source
		}
	}
	text := m.threadResponseText() + "."
	if s.raftLogged(m.To, "ignored a %s message with lower term", m.Type) {
		n, _ := s.after.Node(m.To)
		return text + fmt.Sprintf(" That response is from term %d, but %v is now in term %d, so raft ignores it.", m.Term, m.To, n.Term), source
	}
	return text + s.describeIgnoredWrite(m.To) + s.describeSelfAcknowledgement(m.To) + s.describeConsequences(m.To), source
}

// describeUndeliveredResponse says that raft still has to receive a response from a thread; "" if the
// event sent none.
func (s *explainer) describeUndeliveredResponse() string {
	for _, fx := range s.effects {
		if fx, ok := fx.(core.MessageSent); ok && fx.Message.Local() {
			return " Its raft hasn’t heard about that yet."
		}
	}
	return ""
}

// describeLostResponses counts the responses from threads that were still on their way when the
// node went down.
func (s *explainer) describeLostResponses() string {
	responses := 0
	for _, fx := range s.effects.Of(core.KindMessageLost) {
		if fx.(core.MessageLost).Message.Local() {
			responses++
		}
	}
	if responses == 0 {
		return ""
	}
	return fmt.Sprintf(" %s from before the crash %s lost.", spellLeadingOne(english.Count(responses, "response")), english.Choose(responses, "is", "are"))
}
