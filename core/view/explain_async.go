package view

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// This file explains asynchronous storage writes: what a node queues for its two threads,
// which responses wait for that work, and what happens once it is done.

// describeQueuedOperations says what a Ready queued for the threads of a node.
func (s *explainer) describeQueuedOperations() []string {
	var parts []string
	for _, fx := range s.effects.Of(core.KindOperationQueued) {
		op := fx.(core.OperationQueued).Operation
		n, _ := s.before.Node(op.ID.Node)
		switch written := s.unwrittenPartsText(n, op, 0); {
		case op.Apply:
			parts = append(parts, "queues "+entriesText(op.Entries)+" for its state machine")
		case written != "":
			parts = append(parts, "queues the write of "+written)
		case len(remoteResponses(op)) > 0:
			parts = append(parts, "queues a response")
		}
	}
	return parts
}

// describeWaitingResponses names the responses that must wait, and the node's own vote or log
// entries that don't count yet, until the queued writes are on disk.
func (s *explainer) describeWaitingResponses() string {
	var b strings.Builder
	for _, fx := range s.effects.Of(core.KindOperationQueued) {
		op := fx.(core.OperationQueued).Operation
		first, also := "That write must", "It must also"
		if op.Records() == 0 {
			first, also = "Its earlier writes must", "They must also"
		}
		waiting := describeMessageGroups(remoteResponses(op), sendingPhrase)
		for i := range waiting {
			waiting[i] = fmt.Sprintf("%v %s", op.ID.Node, waiting[i])
		}
		if own := selfAcknowledgementName(op); own != "" {
			waiting = append(waiting, fmt.Sprintf("%v’s own %s counts", op.ID.Node, own))
		}
		// Write one sentence for each item: combining them would multiply the sentence patterns to translate.
		for _, item := range waiting {
			fmt.Fprintf(&b, " %s finish before %s.", first, item)
			first = also
		}
	}
	return b.String()
}

// remoteResponses returns the responses of an operation that go to other nodes.
func remoteResponses(op *core.Operation) []*raftpb.Message {
	return slices.DeleteFunc(slices.Clone(op.Responses()), func(m *raftpb.Message) bool {
		return core.NodeID(m.GetTo()) == op.ID.Node
	})
}

// selfAcknowledgementName names what the node itself waits for: a candidate waits for its own
// vote, a leader for its own copy of an entry. It returns "" if the node waits for
// neither.
func selfAcknowledgementName(op *core.Operation) string {
	for _, m := range op.Responses() {
		if core.NodeID(m.GetTo()) != op.ID.Node {
			continue
		}
		switch m.GetType() {
		case raftpb.MsgVoteResp, raftpb.MsgPreVoteResp:
			return "vote"
		case raftpb.MsgAppResp:
			return "copy"
		}
	}
	return ""
}

// unwrittenPartsText names the parts of a write that are not on disk yet; "" if there are none. kept
// is the number of its records that are on disk. n is the node before the event.
func (s *explainer) unwrittenPartsText(n *Node, op *core.Operation, kept int) string {
	if op.Apply {
		return ""
	}
	var parts []string
	if id, ok := op.Snapshot(); ok {
		if kept > 0 {
			return "" // a write with a snapshot is kept completely or not at all
		}
		parts = append(parts, fmt.Sprintf("a snapshot up to index %d", id.Index))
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

// hardStateBefore returns the hard state that the disk will hold when the
// operation begins.
func (n *Node) hardStateBefore(id core.OpID) core.HardState {
	h := n.Saved
	for _, op := range n.Pending {
		if op.ID.Seq < id.Seq && op.HardState != nil {
			h = *op.HardState
		}
	}
	return core.HardState{Vote: core.Vote{Term: h.Term, Node: h.Vote}, Commit: h.Commit}
}

// explainAppendThread says what reached the disk, and what was waiting for that.
func (s *explainer) explainAppendThread(e core.AppendThread) string {
	written, sent := s.describeWrites(), s.describeSends()
	text := ""
	switch {
	case len(written) > 0 && len(sent) > 0:
		text = fmt.Sprintf("%v has written %s to disk. Now it %s.", e.Node, listPhrases(written), strings.Join(sent, ", then "))
	case len(written) > 0:
		text = fmt.Sprintf("%v has written %s to disk.", e.Node, listPhrases(written))
	case len(sent) > 0:
		text = fmt.Sprintf("%v’s earlier writes are done. Now it %s.", e.Node, strings.Join(sent, ", then "))
	}
	text += s.describeIgnoredWrite(e.Node) + s.describeSelfAcknowledgement(e.Node) + s.describeRequestResults() + s.describeConsequences(e.Node)
	undelivered := s.describeUndeliveredResponse()
	switch {
	case text == "" && undelivered == "":
		return fmt.Sprintf("%v’s earlier writes are done. Nothing else happens.", e.Node)
	case text == "":
		return fmt.Sprintf("%v’s earlier writes are done.%s", e.Node, undelivered)
	}
	return strings.TrimPrefix(text, " ") + undelivered
}

// describeIgnoredWrite explains an acknowledgement that raft ignores, because the node's term
// has changed since raft asked for the write.
func (s *explainer) describeIgnoredWrite(id core.NodeID) string {
	if !s.raftLogged(id, "ignored entry appends from a %s message with lower term", raftpb.MsgStorageAppendResp) {
		return ""
	}
	return fmt.Sprintf(" %v’s term has changed in the meantime, so raft waits for a later write to confirm that its entries are on disk.", id)
}

// describeSelfAcknowledgement says that a candidate's own vote, or a leader's own copy of an entry, now
// counts towards a majority. It returns "" if neither does, or if that completes the majority, which
// describeConsequences explains.
func (s *explainer) describeSelfAcknowledgement(id core.NodeID) string {
	was, _ := s.before.Node(id)
	now, _ := s.after.Node(id)
	if was.Campaign != nil && now.Campaign != nil && was.Role == now.Role && was.Term == now.Term &&
		!slices.Contains(was.Campaign.Granted, id) && slices.Contains(now.Campaign.Granted, id) {
		return fmt.Sprintf(" Now %v’s own vote counts: %s.", id, now.voteCountText())
	}
	before, after := was.progressOf(id).Match, now.progressOf(id).Match
	if was.Role == core.Leader.String() && now.Role == was.Role && after > before && now.Commit == was.Commit {
		return fmt.Sprintf(" Now %v’s own copy of index %d counts.", id, after)
	}
	return ""
}

// explainApplyThread says what the state machine applied, and what happened next.
func (s *explainer) explainApplyThread(e core.ApplyThread) string {
	applied := s.describeApplied()
	if applied == "" {
		n, _ := s.after.Node(e.Node)
		return fmt.Sprintf("%v has nothing left to apply: a snapshot has already brought its state machine to index %d.", e.Node, n.Applied) + s.describeRequestResults() + s.describeUndeliveredResponse()
	}
	return fmt.Sprintf("%v %s.", e.Node, applied) + s.describeRequestResults() + s.describeConsequences(e.Node) + s.describeUndeliveredResponse()
}
