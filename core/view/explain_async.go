package view

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/logged"
	"glassraft/core/say"
)

// This file explains asynchronous storage writes: what a node queues for its two threads,
// which responses wait for that work, and what happens once it is done.

// describeQueuedOperations says what a Ready queued for the threads of a node.
func describeQueuedOperations(s *step) []string {
	var parts []string
	for _, fx := range s.effects.Of(core.KindOperationQueued) {
		op := fx.(core.OperationQueued).Operation
		n, _ := s.before.Node(op.ID.Node)
		switch written := unwrittenPartsText(n, op, 0); {
		case op.Apply:
			parts = append(parts, say.Fill("queues {entries} for its state machine", entriesText(op.Entries))) // Translators: A verb phrase after a node's name, for {action} or {actions}.
		case written != "":
			parts = append(parts, say.Fill("queues the write of {data}", written)) // Translators: A verb phrase after a node's name, for {action} or {actions}.
		case len(remoteResponses(op)) > 0:
			parts = append(parts, say.Text("queues a response")) // Translators: A verb phrase after a node's name, for {action} or {actions}.
		}
	}
	return parts
}

// describeWaitingResponses names the responses that must wait, and the node's own vote or log
// entries that don't count yet, until the queued writes are on disk.
func describeWaitingResponses(s *step) string {
	text := ""
	for _, fx := range s.effects.Of(core.KindOperationQueued) {
		op := fx.(core.OperationQueued).Operation
		var first, also say.Text = "That write must finish before {event}.", "It must also finish before {event}."
		if op.Records() == 0 {
			first, also = "Its earlier writes must finish before {event}.", "They must also finish before {event}."
		}
		waiting := describeMessageGroups(remoteResponses(op), sendingPhrase)
		for i := range waiting {
			waiting[i] = say.Fill("{node} {action}", op.ID.Node, waiting[i]) // Translators: The {event} that waits for a write, such as "S2 sends S1 its vote".
		}
		if own := selfAcknowledgementText(op); own != "" {
			waiting = append(waiting, own)
		}
		// Write one sentence for each item: combining them would multiply the sentence patterns to translate.
		for _, item := range waiting {
			text = say.Sentences(text, say.Fill(first, item))
			first = also
		}
	}
	return text
}

// remoteResponses returns the responses of an operation that go to other nodes.
func remoteResponses(op *core.Operation) []*raftpb.Message {
	return slices.DeleteFunc(slices.Clone(op.Responses()), func(m *raftpb.Message) bool {
		return core.NodeID(m.GetTo()) == op.ID.Node
	})
}

// selfAcknowledgementText says what the node itself waits for: a candidate waits for its own
// vote, a leader for its own copy of an entry. It returns "" if the node waits for
// neither.
func selfAcknowledgementText(op *core.Operation) string {
	for _, m := range op.Responses() {
		if core.NodeID(m.GetTo()) != op.ID.Node {
			continue
		}
		switch m.GetType() {
		case raftpb.MsgVoteResp, raftpb.MsgPreVoteResp:
			return say.Fill("{node}’s own vote counts", op.ID.Node) // Translators: An {event} that waits for a write.
		case raftpb.MsgAppResp:
			return say.Fill("{node}’s own copy counts", op.ID.Node) // Translators: An {event} that waits for a write.
		}
	}
	return ""
}

// unwrittenPartsText names the parts of a write that are not on disk yet; "" if there are none. A write consists of
// records: its entries, then its hard state (see core.CrashTorn). kept is the number of records that are on disk. n is
// the node before the event.
func unwrittenPartsText(n *Node, op *core.Operation, kept int) string {
	if op.Apply {
		return ""
	}
	var parts []string
	if id, ok := op.Snapshot(); ok {
		if kept > 0 {
			return "" // a write with a snapshot is kept completely or not at all
		}
		parts = append(parts, say.Fill("a snapshot up to index {index}", id.Index)) // Translators: Part of the {data} that a node writes to disk.
	}
	if kept < len(op.Entries) {
		parts = append(parts, entriesText(op.Entries[kept:]))
	}
	if h, ok := op.HardState(); ok && kept <= len(op.Entries) {
		parts = append(parts, hardStateChanges(n.ID, n.hardStateBefore(op.ID), h)...)
	}
	if len(parts) == 0 {
		return ""
	}
	return listPhrases(parts)
}

// describeIgnoredWrite explains that raft ignores a MsgStorageAppendResp, because the node's term has changed since
// raft asked for the write.
func describeIgnoredWrite(s nodeStep) string {
	if !logged.Contains(s.effects, "ignored entry appends from a %s message with lower term", raftpb.MsgStorageAppendResp) {
		return ""
	}
	return say.Fill("{node}’s term has changed in the meantime, so raft waits for a later write to confirm that its entries are on disk.", s.id)
}

// describeSelfAcknowledgement says that a candidate's own vote, or a leader's own copy of an entry, now
// counts towards a majority. It returns "" if neither does, or if that completes the majority, which
// describeConsequences explains.
func describeSelfAcknowledgement(s nodeStep) string {
	was, now := s.was, s.now
	if was.Role != now.Role {
		return ""
	}
	isSameCampaign := was.Campaign != nil && now.Campaign != nil && was.Term == now.Term
	if isSameCampaign && !slices.Contains(was.Campaign.Granted, s.id) && slices.Contains(now.Campaign.Granted, s.id) {
		return say.Fill("Now {node}’s own vote counts: {tally}.", s.id, now.voteCountText())
	}
	knew, knows := s.peerProgress(s.id)
	if now.hasRole(core.Leader) && knows.Match > knew.Match && now.Commit == was.Commit {
		return say.Fill("Now {node}’s own copy of index {index} counts.", s.id, knows.Match)
	}
	return ""
}
