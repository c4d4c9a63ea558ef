package core

import (
	"sync/atomic"

	"go.etcd.io/raft/v3/raftpb"
)

// Network transports the messages that a node sends. It must not change them. It need not copy them either, because
// Node.Step copies the messages that raft would modify.
//
// In Send, from is the node that sends m. It may differ from m.From, which in a forwarded MsgTransferLeader holds the
// transferee. If m is a forwarded proposal, handles identifies the requests in it.
type Network interface {
	Send(from NodeID, m *raftpb.Message, handles []HandleID)
}

// messageTypeCount is the number of message types in the library.
const messageTypeCount = int(raftpb.MsgForgetLeader) + 1

// StubNetwork logs and counts every message but delivers none. It is meant for a Node
// without a cluster. It is safe for concurrent use.
type StubNetwork struct {
	// Debug logs each message. It can be a method such as (*slog.Logger).Debug. If it is nil,
	// slog.Debug is used.
	Debug  func(text string, args ...any)
	counts [messageTypeCount]atomic.Uint64
}

// Send counts and logs the message, then discards it.
func (s *StubNetwork) Send(_ NodeID, m *raftpb.Message, _ []HandleID) {
	if t := int(m.GetType()); t >= 0 && t < messageTypeCount {
		s.counts[t].Add(1)
	}
	debug := s.Debug
	if debug == nil {
		debug = stubDebug
	}
	debug("message not delivered: stub network",
		"type", m.GetType().String(), "from", m.GetFrom(), "to", m.GetTo(), "term", m.GetTerm())
}

// Count returns how many messages of a type were sent; 0 for an unknown type.
func (s *StubNetwork) Count(t raftpb.MessageType) uint64 {
	if t < 0 || int(t) >= messageTypeCount {
		return 0
	}
	return s.counts[t].Load()
}
