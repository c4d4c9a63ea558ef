package core

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"go.etcd.io/raft/v3/raftpb"
)

// This file lets one survivor form a new cluster when a majority is lost for good. Raft has
// no way to do this, since it cannot tell a lost majority from an unreachable one. The
// driver does it without raft, as etcd --force-new-cluster does: it discards the entries
// that the survivor does not know to be committed, writes changes that remove all other
// nodes, and treats those changes as committed.

// forceNewCluster rewrites the log of a node that is down, so that it becomes the only voter. It returns
// ErrNodeUp if the node is up, ErrDiskHangs if the disk hangs, and ErrNothingNew if the
// node is already the only member.
func (n *Node) forceNewCluster() error {
	switch {
	case n.rn != nil:
		return refusal(ErrNodeUp, "{node} is running; crash it first", n.id)
	case n.DiskHangs():
		return refusal(ErrDiskHangs, "the disk of {node} hangs; make it work again first", n.id)
	}
	committed, last := n.committedOnDisk()
	old, err := n.membershipAt(committed)
	if err != nil {
		return err
	}
	// A new term distinguishes the new entries from the discarded ones.
	term := max(n.saved.Vote.Term, last.Term) + 1
	entries, err := n.removalEntries(old, LogID{Term: term, Index: committed + 1})
	if err != nil {
		return err
	}
	if len(entries) == 0 {
		return refusal(ErrNothingNew, "{node} is already the only member", n.id)
	}
	n.emit(ClusterForced{Node: n.id, Membership: old, Committed: committed, Discarded: int(last.Index - committed)})
	n.persist(diskWrite{entries: entries, hard: HardState{
		Vote:   Vote{Term: term, Node: n.id},
		Commit: committed + Index(len(entries)),
	}.Raft()})
	return nil
}

// committedOnDisk returns the highest index that the disk proves to be committed, and the
// last entry of the log on disk. Entries that a snapshot covers or a durable machine has
// applied were committed.
func (n *Node) committedOnDisk() (committed Index, last LogID) {
	_, last = n.store.LogState()
	return min(max(n.saved.Commit, n.store.SnapshotIndex(), n.durable.applied), last.Index), last
}

// membershipAt returns the configuration after the log on disk is applied up to index.
func (n *Node) membershipAt(index Index) (Membership, error) {
	_, conf, err := n.store.InitialState()
	if err != nil {
		return Membership{}, err
	}
	m, from := MembershipOf(conf), n.store.SnapshotIndex()
	if n.durable.machine != nil {
		m, from = n.durable.membership, n.durable.applied
	}
	if index <= from {
		return m, nil
	}
	entries, err := n.store.Entries(uint64(from)+1, uint64(index)+1, math.MaxUint64)
	if err != nil {
		return m, err
	}
	for _, raw := range entries {
		e, err := LogEntryOf(raw)
		if err != nil {
			return m, err
		}
		if e.Kind == EntryNormal {
			continue
		}
		change, err := decodeConfChange(e)
		if err != nil {
			return m, err
		}
		if m, err = m.withChange(change); err != nil {
			return m, err
		}
	}
	return m, nil
}

// removalEntries returns the configuration changes that leave the node as the only member, as entries whose ids start
// at first. Nodes are removed one per entry, because removing several at once would enter a joint configuration, which
// needs a majority of the old voters.
func (n *Node) removalEntries(m Membership, first LogID) ([]*raftpb.Entry, error) {
	var changes []ConfChange
	if m.Joint() {
		changes = append(changes, ConfChange{})
		m.Learners = slices.Concat(m.Learners, m.LearnersNext)
	}
	if !slices.Contains(m.Voters, n.id) {
		changes = append(changes, ConfChange{Changes: fmt.Sprintf("v%d", n.id), V1: true})
	}
	for _, id := range slices.Concat(m.Voters, m.Learners) {
		if id != n.id {
			changes = append(changes, ConfChange{Changes: fmt.Sprintf("r%d", id), V1: true})
		}
	}
	var entries []*raftpb.Entry
	for i, each := range changes {
		change, err := each.Raft()
		if err != nil {
			return nil, err
		}
		kind, data, err := raftpb.MarshalConfChange(change)
		if err != nil {
			return nil, errors.Join(ErrMalformed, err)
		}
		entries = append(entries, &raftpb.Entry{
			Type: kind.Enum(), Term: new(uint64(first.Term)), Index: new(uint64(first.Index) + uint64(i)), Data: data,
		})
	}
	return entries, nil
}
