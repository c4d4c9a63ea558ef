package core

import (
	"errors"
	"slices"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// This file implements the deliberate bugs of breaks.go. The driver calls these functions wherever a bug can occur. A
// function behaves correctly unless its break is set, in which case it misbehaves and emits ContractBroken. The
// exceptions are propagateMutation and recycleMessage, whose caller tests for the break.

// hasBreak reports whether the node's driver has this deliberate bug.
func (n *Node) hasBreak(b Break) bool { return n.config.Options.Breaks.Has(b) }

// reportBreak records that a deliberate bug has just taken effect.
func (n *Node) reportBreak(b Break) { n.emit(ContractBroken{Node: n.id, Break: b}) }

// disableBreaks carries out a Mend event. It returns an error if the cluster already has nodes or has already had a
// Mend event.
func (c *Cluster) disableBreaks() error {
	switch {
	case len(c.nodes) > 0:
		return refusal(ErrConfig, "mend must come before the first node is added")
	case c.breaksDisabled:
		return refusal(ErrNothingNew, "an earlier mend has already turned off the deliberate bugs; remove this one")
	}
	c.breaksDisabled = true
	return nil
}

// hardStateToSave returns the hard state that goes to disk: all of it, or with
// BreakVoteNotPersisted all but the vote.
func (n *Node) hardStateToSave(hard *raftpb.HardState) *raftpb.HardState {
	if hard.GetVote() == 0 || !n.hasBreak(BreakVoteNotPersisted) {
		return hard
	}
	n.reportBreak(BreakVoteNotPersisted)
	return &raftpb.HardState{Term: new(hard.GetTerm()), Commit: new(hard.GetCommit())}
}

// writesHardStateFirst reports whether the hard state is written before its entries.
func (n *Node) writesHardStateFirst(w diskWrite) bool {
	return n.hasBreak(BreakHardStateFirst) && w.snapshot == nil && w.hard != nil && len(w.entries) > 0
}

// splitEarlyResponses splits a MsgStorageAppend into the responses that the driver sends before the
// write is done (BreakAcknowledgedBeforeWrite), and the message with the remaining responses. While
// a snapshot is being written, even this buggy driver holds back the MsgStorageAppendResp, because
// raft must not look for a snapshot that is not on disk yet.
func (n *Node) splitEarlyResponses(m *raftpb.Message) (early []*raftpb.Message, rest *raftpb.Message) {
	if !n.hasBreak(BreakAcknowledgedBeforeWrite) || writeFromMessage(m).records() == 0 {
		return nil, m
	}
	rest = cloneMessage(m)
	rest.Responses = nil
	for _, r := range m.GetResponses() {
		if r.GetType() == raftpb.MsgStorageAppendResp && n.unstableSnapshotID() != (LogID{}) {
			rest.Responses = append(rest.Responses, r)
		} else {
			early = append(early, r)
		}
	}
	if len(early) > 0 {
		n.reportBreak(BreakAcknowledgedBeforeWrite)
	}
	return early, rest
}

// swapResponses swaps the responses of the first and the last pending write (BreakResponsesOutOfOrder).
func (n *Node) swapResponses() {
	last := len(n.appends.ops) - 1
	if last < 1 || !n.hasBreak(BreakResponsesOutOfOrder) {
		return
	}
	n.reportBreak(BreakResponsesOutOfOrder)
	ops := n.appends.edit()
	first, newest := *ops[0], *ops[last]
	first.message, newest.message = cloneMessage(first.message), cloneMessage(newest.message)
	first.message.Responses, newest.message.Responses = newest.message.Responses, first.message.Responses
	ops[0], ops[last] = &first, &newest
}

// appliedAtRestart returns the applied index that the driver assumes after a restart, and the index
// that it reports to raft. Without a break, both equal applied. It also sets reapplyUpTo.
func (n *Node) appliedAtRestart(applied Index) (assumed, reported Index) {
	first, err := n.store.FirstIndex()
	panicOnStorageError(err)
	n.reapplyUpTo = 0
	switch {
	case n.hasBreak(BreakAppliedUnset) && applied >= Index(first):
		n.reportBreak(BreakAppliedUnset)
		n.reapplyUpTo = applied
		return Index(first) - 1, 0
	case n.hasBreak(BreakAppliedUnsetGuarded) && applied >= Index(first):
		n.reportBreak(BreakAppliedUnsetGuarded)
		return Index(first) - 1, 0
	case n.hasBreak(BreakAppliedTooHigh):
		n.reportBreak(BreakAppliedTooHigh)
		return applied, applied + 1
	}
	return applied, applied
}

// handleStartPanic handles an error from a restart. If the library panicked, and the node has breaks or lacks rules,
// the panic is the consequence that users want to see, so it emits NodePanicked and returns nil. Otherwise it returns
// err.
func (n *Node) handleStartPanic(err error) error {
	var p startupPanicError
	if o := n.config.Options; o == o.Mended() || !errors.As(err, &p) {
		return err
	}
	n.downReason, n.downStack = p.reason, p.stack
	n.emit(NodePanicked{Node: n.id, Reason: p.reason})
	return nil
}

// applyIndex returns the index to pass to the state machine's Apply. A machine refuses an
// index that it has already applied, so BreakAppliedUnset passes a repeated entry under a
// new index.
func (n *Node) applyIndex(index Index) uint64 {
	if !n.hasBreak(BreakAppliedUnset) {
		return uint64(index)
	}
	if index <= n.reapplyUpTo {
		n.reportBreak(BreakAppliedUnset)
	}
	return max(uint64(index), n.machine.LastApplied()+1)
}

// snapshotMembership returns the configuration to store in a snapshot: the current one, unless
// BreakSnapshotOfOldMembership is set.
func (n *Node) snapshotMembership() Membership {
	if n.hasBreak(BreakSnapshotOfOldMembership) && !n.membership.Equal(n.initialMembership()) {
		n.reportBreak(BreakSnapshotOfOldMembership)
		return n.initialMembership()
	}
	return n.membership
}

// initialMembership returns the configuration that the node first started with.
func (n *Node) initialMembership() Membership {
	if n.config.Snapshot != nil {
		return MembershipOf(n.config.Snapshot.GetMetadata().GetConfState())
	}
	return n.config.Membership
}

// propagateMutation implements one half of BreakMessagesShared. stepped is the delivered message m after the receiver's
// raft has stepped it. If raft modified it, the duplicates of m that are still in flight get the same modification, as
// in a network whose duplicates share one pointer.
//
// Each duplicate is replaced rather than modified, so that effects, frames and clones that refer to it do not change. A
// duplicate that would now be addressed to its own sender is left alone, because it would look like a thread's response
// (Message.Local).
//
// The mutation alone violates no safety property: a changed duplicate only goes to another node (raft.stepFollower), or
// proposes an empty entry instead of a configuration change (raft.stepLeader).
func (c *Cluster) propagateMutation(to *Node, m *Message, stepped *raftpb.Message) {
	if m.To() == NodeID(stepped.GetTo()) && slices.Equal(m.Raft.GetEntries(), stepped.GetEntries()) {
		return
	}
	original := MsgID{From: m.ID.From, Seq: m.ID.Seq}
	reported := false
	for _, other := range slices.Clone(c.network.inFlight) {
		if (MsgID{From: other.ID.From, Seq: other.ID.Seq}) != original || other.From() == NodeID(stepped.GetTo()) {
			continue
		}
		if !reported {
			to.reportBreak(BreakMessagesShared)
			reported = true
		}
		changed := *other
		changed.Raft = cloneMessage(stepped)
		c.network.replace(other, &changed)
	}
}

// recycleMessage implements the other half of BreakMessagesShared. It clears a delivered message to which raft still
// has a pointer. This imitates a network that puts its messages back into a pool as soon as Step has returned.
//
// raft keeps such pointers only to reads and to messages that it will forward, because it copies the entries of a
// proposal into its log (raft.appendEntry). Duplicated messages are left alone, because such a network must not put one
// message into its pool twice.
func (c *Cluster) recycleMessage(to *Node, m *Message, stepped *raftpb.Message, duplicated bool) {
	if duplicated || !to.Up() || !to.internals.Retains(stepped) {
		return
	}
	to.emit(ContractBroken{Node: to.id, Break: BreakMessagesShared, Emptied: true})
	proto.Reset(stepped)
	c.markRequestsLost(m.Handles, reasonLost)
}
