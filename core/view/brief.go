package view

import (
	"strings"
	"unicode/utf8"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// briefLengthMax is the greatest number of characters in Message.Brief.
const briefLengthMax = 12

// BriefOf returns what a message says in a few characters, as Message.Brief does. The message need not be in flight.
func BriefOf(m *raftpb.Message) say.Text {
	switch m.GetType() {
	case raftpb.MsgVote:
		return say.Fill("vote {candidate}?", core.NodeID(m.GetFrom())) // Translators: A message in flight, in at most 12 letters.
	case raftpb.MsgPreVote:
		return firstThatFits(say.Fill("pre-vote {candidate}?", core.NodeID(m.GetFrom())), "pre-vote?") // Translators: A message in flight, in at most 12 letters.
	case raftpb.MsgVoteResp, raftpb.MsgPreVoteResp:
		if m.GetReject() {
			return say.Fill("not {candidate}", core.NodeID(m.GetTo())) // Translators: A refused vote in flight, in at most 12 letters.
		}
		return say.Fill("for {candidate}", core.NodeID(m.GetTo())) // Translators: A vote in flight, in at most 12 letters.
	case raftpb.MsgApp:
		entries := m.GetEntries()
		if len(entries) == 0 {
			return firstThatFits(say.Fill("commit {index}", m.GetCommit()), "commit") // Translators: A message in flight, in at most 12 letters.
		}
		if len(entries) > 1 {
			return firstThatFits(say.Count(len(entries), "{n} entry", "{n} entries"), "entries") // Translators: A message in flight, in at most 12 letters.
		}
		if e := EntryOf(entries[0]); e.Kind != KindNoOp && strings.TrimSpace(e.Label) != "" {
			return firstThatFits(e.Words())
		}
		return firstThatFits(say.Fill("entry {index}", entries[0].GetIndex()), "entry") // Translators: A message in flight, in at most 12 letters.
	case raftpb.MsgAppResp:
		switch {
		case m.GetReject():
			return "no match" // Translators: A message in flight, in at most 12 letters.
		case m.Index == nil: // a response to a leader of an earlier term has no index
			return firstThatFits(say.Fill("term {term}", m.GetTerm()), "newer term") // Translators: A message in flight, in at most 12 letters.
		}
		return firstThatFits(say.Fill("have index {index}", m.GetIndex()), say.Fill("have {index}", m.GetIndex()), "have it") // Translators: A message in flight, in at most 12 letters.
	case raftpb.MsgHeartbeat:
		return "heartbeat" // Translators: A message in flight, in at most 12 letters.
	case raftpb.MsgHeartbeatResp:
		return "still here" // Translators: A message in flight, in at most 12 letters.
	case raftpb.MsgSnap:
		return "snapshot" // Translators: A message in flight, in at most 12 letters.
	case raftpb.MsgProp:
		if entries := m.GetEntries(); len(entries) == 1 {
			e := EntryOf(entries[0])
			return firstThatFits(say.Fill("propose {request}", e.templateValue(e.Words())), "proposal") // Translators: A message in flight, in at most 12 letters.
		}
		return "proposals" // Translators: A message in flight, in at most 12 letters.
	case raftpb.MsgReadIndexResp:
		return firstThatFits(say.Fill("read index {index}", m.GetIndex()), say.Fill("read at {index}", m.GetIndex()), "read index") // Translators: A message in flight, in at most 12 letters.
	case raftpb.MsgStorageAppendResp:
		return "on disk" // Translators: A message in flight, in at most 12 letters.
	case raftpb.MsgStorageApplyResp:
		return "applied" // Translators: A message in flight, in at most 12 letters.
	}
	return firstThatFits(messageLabel(m, false))
}

// ShortBrief returns a shorter form of Brief, for narrow spaces. For most messages, it returns Brief unchanged.
func (m Message) ShortBrief() say.Text {
	if !m.acknowledges {
		return m.Brief
	}
	// Translators: A message in flight, in at most 12 letters.
	return firstThatFits(say.Fill("have {index}", m.Index), "have it")
}

// firstThatFits returns the first text that is short enough for Message.Brief, or else the beginning of the last one.
func firstThatFits(texts ...say.Text) string {
	for _, text := range texts {
		if utf8.RuneCountInString(text) <= briefLengthMax {
			return text
		}
	}
	return say.Edit(texts[len(texts)-1], clipBrief)
}

func clipBrief(text string) string { return english.Clip(text, briefLengthMax) }
