package view

import (
	"cmp"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core/say"
)

// This file names messages in sentences.

// messageName names the event's message with its sender and receiver.
func messageName(s *step) string { return s.message().fullName() }

// fullName names a message and its receiver: "S3’s vote request to S1".
func (m *Message) fullName() string {
	switch {
	case m.is(raftpb.MsgTransferLeader):
		return say.Fill("{sender}’s request to {receiver} to hand leadership to {successor}", m.From, m.To, m.Transferee) // Translators: A {message}, as the subject or object of a sentence.
	case m.is(raftpb.MsgTimeoutNow):
		return say.Fill("{sender}’s order to {receiver} to campaign at once", m.From, m.To) // Translators: A {message}, as the subject or object of a sentence.
	case m.responseTemplate() != "":
		return m.shortName()
	case m.acknowledgesIndex():
		return say.Fill("{sender}’s acknowledgement of index {index} to {receiver}", m.From, m.Index, m.To) // Translators: A {message}, as the subject or object of a sentence.
	}
	return say.Fill("{sender}’s {message} to {receiver}", m.From, cmp.Or(messageNouns[m.Type], m.Type), m.To) // Translators: A {message}, as the subject or object of a sentence.
}

// shortName names a message without its receiver: "S3’s vote request".
func (m *Message) shortName() string {
	switch {
	case m.is(raftpb.MsgTransferLeader):
		return say.Fill("{sender}’s request to hand leadership to {successor}", m.From, m.Transferee) // Translators: A {message}, as the subject or object of a sentence.
	case m.responseTemplate() != "":
		return say.Fill(m.responseTemplate(), m.From, m.To)
	case m.acknowledgesIndex():
		return say.Fill("{sender}’s acknowledgement of index {index}", m.From, m.Index) // Translators: A {message}, as the subject or object of a sentence.
	}
	return say.Fill("{sender}’s {message}", m.From, cmp.Or(messageNouns[m.Type], m.Type)) // Translators: A {message}, as the subject or object of a sentence.
}

// arrivalText returns the sentence that says that the message arrives.
func (m *Message) arrivalText() string { return say.Fill("{message} arrives.", m.shortName()) }

// messageNouns holds the names of the message types, except for those that responseTemplate handles.
var messageNouns = map[string]say.Text{
	"MsgApp":        "append request", // Translators: The {message} in "{sender}’s {message}".
	"MsgAppResp":    "response",
	"MsgVote":       "vote request", // Translators: The {message} in "{sender}’s {message}".
	"MsgPreVote":    "pre-vote request",
	"MsgHeartbeat":  "heartbeat", // Translators: The {message} in "{sender}’s {message}".
	"MsgSnap":       "snapshot",
	"MsgProp":       "forwarded proposal", // Translators: The {message} in "{sender}’s {message}".
	"MsgTimeoutNow": "order to campaign at once",
	"MsgReadIndex":  "read request", // Translators: The {message} in "{sender}’s {message}".
}

// responseTemplate returns the template for a response whose name always includes its receiver: "S1’s vote for S3". It
// returns "" for other messages.
func (m *Message) responseTemplate() say.Text {
	switch {
	case m.is(raftpb.MsgVoteResp) && m.Reject:
		return "{sender}’s refusal to vote for {receiver}" // Translators: A {message}, as the subject or object of a sentence.
	case m.is(raftpb.MsgVoteResp):
		return "{sender}’s vote for {receiver}" // Translators: A {message}, as the subject or object of a sentence.
	case m.is(raftpb.MsgPreVoteResp):
		return "{sender}’s response to {receiver}’s pre-vote request" // Translators: A {message}, as the subject or object of a sentence.
	case m.is(raftpb.MsgHeartbeatResp):
		return "{sender}’s response to {receiver}’s heartbeat" // Translators: A {message}, as the subject or object of a sentence.
	case m.is(raftpb.MsgReadIndexResp):
		return "{sender}’s response to {receiver}’s read request" // Translators: A {message}, as the subject or object of a sentence.
	case m.is(raftpb.MsgAppResp) && m.Reject:
		return "{sender}’s refusal of {receiver}’s append request" // Translators: A {message}, as the subject or object of a sentence.
	}
	return ""
}
