package main

import (
	"errors"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// snapshotIntervalEntries is tiny, so that a short run takes snapshots.
const snapshotIntervalEntries = 10

func (n *node) apply(e *raftpb.Entry) {
	n.applied = e.GetIndex()
	if e.GetType() != raftpb.EntryNormal {
		change := parseChange(e)
		// Pass every committed membership change to raft, even an empty one. #lesson.confchange-not-applied
		n.members = n.raft.ApplyConfChange(change)
		n.changes = append(n.changes, change.GetContext())
		return
	}
	if len(e.GetData()) == 0 {
		return // raft's own entry
	}
	response, err := n.machine.Apply(n.applied, e.GetData())
	must(err)
	n.reply(e.GetData(), response)
}

// parseChange accepts both of raft's formats for a membership change.
func parseChange(e *raftpb.Entry) *raftpb.ConfChangeV2 {
	var change interface {
		proto.Message
		raftpb.ConfChangeI
	} = &raftpb.ConfChangeV2{}
	if e.GetType() == raftpb.EntryConfChange {
		change = &raftpb.ConfChange{}
	}
	must(proto.Unmarshal(e.GetData(), change))
	return change.AsV2()
}

func (n *node) restore(snapshot *raftpb.Snapshot) {
	must(n.machine.Restore(snapshot.GetData()))
	n.applied = snapshot.GetMetadata().GetIndex()
	n.members = snapshot.GetMetadata().GetConfState()
}

// maybeSnapshot takes a snapshot at intervals, and after each membership change: a new node ignores a snapshot that
// doesn't name it.
func (n *node) maybeSnapshot() {
	previous := uint64(n.disk.SnapshotIndex())
	if n.applied < previous+snapshotIntervalEntries && len(n.changes) == 0 {
		return
	}
	data, err := n.machine.Snapshot()
	must(err)
	// A snapshot holds the members as of its own index. #lesson.snapshot-of-old-membership
	_, err = n.disk.CreateSnapshot(n.applied, n.members, data)
	must(err)
	// This also syncs the commit index: raft panics at a restart if that is behind the snapshot.
	n.env.sync()

	// Discard only what a snapshot on disk covers. Stopping at the previous one lets a follower that is a little
	// behind catch up from the log. #lesson.compacted-past-snapshot
	err = n.disk.Compact(previous)
	if !errors.Is(err, raft.ErrCompacted) {
		must(err)
	}
}
