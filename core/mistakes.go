package core

import (
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// The mistakes of breaks.go. The driver calls these functions at the places where a
// mistake can happen. Without its break, each does the right thing; with it, it makes the
// mistake and reports it. writtenInto and takenBack are only called with their break.

// breaks reports whether the node's driver is set to make a mistake.
func (n *Node) breaks(b Break) bool { return n.config.Options.Breaks.Has(b) }

// broke reports that the driver has just made a mistake.
func (n *Node) broke(b Break) { n.emit(ContractBroken{Node: n.id, Break: b}) }

// mend makes every driver keep its contract. It must come before the first node.
func (c *Cluster) mend() error {
	switch {
	case len(c.nodes) > 0:
		return fmt.Errorf("%w: there are nodes already (a driver is mended before it does anything)", ErrConfig)
	case c.mended:
		return fmt.Errorf("%w: every driver keeps its contract", ErrNothingNew)
	}
	c.mended = true
	return nil
}

// withoutVote returns the hard state that goes to disk: all of it, or with
// BreakVoteNotPersisted all but the vote.
func (n *Node) withoutVote(hard *raftpb.HardState) *raftpb.HardState {
	if hard.GetVote() == 0 || !n.breaks(BreakVoteNotPersisted) {
		return hard
	}
	n.broke(BreakVoteNotPersisted)
	return &raftpb.HardState{Term: new(hard.GetTerm()), Commit: new(hard.GetCommit())}
}

// hardStateFirst reports whether the hard state is written before its entries.
func (n *Node) hardStateFirst(w write) bool {
	return n.breaks(BreakHardStateFirst) && w.snapshot == nil && w.hard != nil && len(w.entries) > 0
}

// acknowledge splits a request for a write into the responses that the driver sends
// before the write is done, and the request with the other responses. Even a mistaken
// driver holds back raft's own response to a snapshot, because raft must not look for a
// snapshot that is not on disk yet.
func (n *Node) acknowledge(m *raftpb.Message) (early []*raftpb.Message, rest *raftpb.Message) {
	if !n.breaks(BreakAcknowledgedBeforeWrite) || writeOf(m).records() == 0 {
		return nil, m
	}
	rest = cloneMessage(m)
	rest.Responses = nil
	for _, r := range m.GetResponses() {
		if r.GetType() == raftpb.MsgStorageAppendResp && n.accepted() != (LogID{}) {
			rest.Responses = append(rest.Responses, r)
		} else {
			early = append(early, r)
		}
	}
	if len(early) > 0 {
		n.broke(BreakAcknowledgedBeforeWrite)
	}
	return early, rest
}

// exchangeResponses swaps the responses of the first and the last pending write.
func (n *Node) exchangeResponses() {
	last := len(n.appends) - 1
	if last < 1 || !n.breaks(BreakResponsesOutOfOrder) {
		return
	}
	n.broke(BreakResponsesOutOfOrder)
	first, newest := *n.appends[0], *n.appends[last]
	first.message, newest.message = cloneMessage(first.message), cloneMessage(newest.message)
	first.message.Responses, newest.message.Responses = newest.message.Responses, first.message.Responses
	n.appends[0], n.appends[last] = &first, &newest
}

// misreported returns the applied index that the driver assumes when it starts again,
// and the one that it tells raft. Without a break, both are the given one. It also notes up to
// where entries are applied again (redone).
func (n *Node) misreported(applied Index) (takes, tells Index) {
	first, err := n.store.FirstIndex()
	must(err)
	n.redone = 0
	switch {
	case n.breaks(BreakAppliedUnset) && applied >= Index(first):
		n.broke(BreakAppliedUnset)
		n.redone = applied
		return Index(first) - 1, 0
	case n.breaks(BreakAppliedTooHigh):
		n.broke(BreakAppliedTooHigh)
		return applied, applied + 1
	}
	return applied, applied
}

// brokenStart handles a start at which the library panicked. If the node has breaks, the
// panic is an effect of the event rather than its error, because it is what users want to
// see.
func (n *Node) brokenStart(err error) error {
	var p startPanic
	if n.config.Options.Breaks == 0 || !errors.As(err, &p) {
		return err
	}
	n.downFrom = p.reason
	n.emit(NodePanicked{Node: n.id, Reason: p.reason})
	return nil
}

// position returns the index under which the machine gets an entry. A machine that
// remembers what it applied would refuse to apply an entry again, so BreakAppliedUnset
// passes the entry as a new one.
func (n *Node) position(index Index) uint64 {
	if !n.breaks(BreakAppliedUnset) {
		return uint64(index)
	}
	if index <= n.redone {
		n.broke(BreakAppliedUnset)
	}
	return max(uint64(index), n.machine.LastApplied()+1)
}

// recorded returns the configuration that goes into a snapshot.
func (n *Node) recorded() Membership {
	if n.breaks(BreakSnapshotOfOldMembership) && !n.membership.Equal(n.began()) {
		n.broke(BreakSnapshotOfOldMembership)
		return n.began()
	}
	return n.membership
}

// began returns the configuration that the node first started with.
func (n *Node) began() Membership {
	if n.config.Snapshot != nil {
		return MembershipOf(n.config.Snapshot.GetMetadata().GetConfState())
	}
	return n.config.Membership
}

// writtenInto copies what the receiver's raft wrote into a delivered message to the
// duplicates that are still in flight. With shared pointers they would be one message.
// Here each duplicate is replaced instead, so that effects, frames and clones that refer
// to it do not change. A duplicate that would return to its sender is left alone, because
// Message.Local gives such messages another meaning.
//
// This alone breaks no guarantee of Raft: the duplicates go to another node
// (raft.stepFollower), or ask for an empty entry instead of a configuration change
// (raft.stepLeader).
func (c *Cluster) writtenInto(to *Node, m *Message, now *raftpb.Message) {
	if m.To() == NodeID(now.GetTo()) && slices.Equal(m.Raft.GetEntries(), now.GetEntries()) {
		return
	}
	original := MsgID{From: m.ID.From, Seq: m.ID.Seq}
	said := false
	for _, other := range slices.Clone(c.network.inFlight) {
		if (MsgID{From: other.ID.From, Seq: other.ID.Seq}) != original || other.From() == NodeID(now.GetTo()) {
			continue
		}
		if !said {
			to.broke(BreakMessagesShared)
			said = true
		}
		changed := *other
		changed.Raft = cloneMessage(now)
		c.network.replace(other, &changed)
	}
}

// takenBack empties a delivered message that raft still holds. Networks that keep their
// messages in a pool do that as soon as Step has returned. Raft holds only reads and
// messages to forward: it copies the entries of a proposal into its log
// (raft.appendEntry). Duplicated messages are left alone, because such a network must not
// put one message into its pool twice.
func (c *Cluster) takenBack(to *Node, m *Message, now *raftpb.Message, duplicated bool) {
	if duplicated || !to.Up() || !to.in.Retains(now) {
		return
	}
	to.emit(ContractBroken{Node: to.id, Break: BreakMessagesShared, Emptied: true})
	proto.Reset(now)
	c.lostOnTheWay(m.Handles, reasonLost)
}
