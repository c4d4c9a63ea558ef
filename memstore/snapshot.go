package memstore

import (
	"bytes"
	"cmp"
	"fmt"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// Snapshot returns the newest snapshot. Its index is 0 if there is none yet
// (raft.IsEmptySnap). The error is always nil, never
// raft.ErrSnapshotTemporarilyUnavailable. It implements raft.Storage.
func (s *Store) Snapshot() (*raftpb.Snapshot, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return proto.CloneOf(s.snapshot), nil
}

// SnapshotIndex returns the last index that the newest snapshot covers, or 0 if
// there is no snapshot yet.
func (s *Store) SnapshotIndex() Index {
	s.mu.Lock()
	defer s.mu.Unlock()
	return Index(s.snapshot.GetMetadata().GetIndex())
}

// SnapshotSize returns the last entry that the newest snapshot covers, which is
// zero if there is none yet, and the size of its data in bytes. It copies
// nothing.
func (s *Store) SnapshotSize() (covered LogID, dataBytes int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	metadata := s.snapshot.GetMetadata()
	return LogID{Term: Term(metadata.GetTerm()), Index: Index(metadata.GetIndex())}, len(s.snapshot.GetData())
}

// CreateSnapshot saves data, the state machine's state at index, as the newest
// snapshot and returns that. If confState is nil, the snapshot keeps the
// configuration of the previous one. The log doesn't change; use Compact to
// shorten it. It is a method of raft.MemoryStorage.
//
// On an error nothing changes. It returns raft.ErrSnapOutOfDate if the newest
// snapshot already covers index. The error wraps ErrOutOfRange if index is
// beyond the last entry, and raft.ErrCompacted if index is before the last
// purged entry, because its term is no longer known.
func (s *Store) CreateSnapshot(index uint64, confState *raftpb.ConfState, data []byte) (*raftpb.Snapshot, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	metadata := s.snapshot.GetMetadata()
	switch {
	case index <= metadata.GetIndex():
		return nil, raft.ErrSnapOutOfDate
	case Index(index) > s.lastIndex():
		return nil, fmt.Errorf("memstore: snapshot at %d: %w: last index is %d", index, ErrOutOfRange, s.lastIndex())
	case Index(index) < s.purged.Index:
		return nil, fmt.Errorf("memstore: snapshot at %d: %w: purged up to %d", index, raft.ErrCompacted, s.purged.Index)
	}
	s.snapshot = &raftpb.Snapshot{
		Data: bytes.Clone(data),
		Metadata: &raftpb.SnapshotMetadata{
			ConfState: proto.CloneOf(cmp.Or(confState, metadata.GetConfState())),
			Index:     new(index),
			Term:      new(uint64(s.term(Index(index)))),
		},
	}
	return proto.CloneOf(s.snapshot), nil
}

// ApplySnapshot replaces the newest snapshot and empties the log, which continues after the
// snapshot. It drops even entries that the snapshot doesn't cover. Here etcd/raft differs
// from the Raft paper (§7, figure 13), which keeps them. The HardState doesn't change. It is
// a method of raft.MemoryStorage.
//
// It ignores a snapshot that is nil or has neither an index nor members, which in a Ready
// means that there is no snapshot. It returns raft.ErrSnapOutOfDate, and changes nothing, if
// the snapshot is not newer than the current one. If there is none yet, it accepts members
// without an index, which has the same effect as passing them to [New].
func (s *Store) ApplySnapshot(snapshot *raftpb.Snapshot) error {
	// Clone first: EnsureSnapshot fills in missing fields.
	snapshot = raftpb.EnsureSnapshot(proto.CloneOf(snapshot))
	metadata := snapshot.GetMetadata()
	if metadata.GetIndex() == 0 && len(membersOf(metadata.GetConfState())) == 0 {
		return nil
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	newestIndex := s.snapshot.GetMetadata().GetIndex()
	if newestIndex != 0 && newestIndex >= metadata.GetIndex() {
		return raft.ErrSnapOutOfDate
	}
	s.snapshot = snapshot
	if metadata.GetIndex() == 0 {
		s.initialMembers = metadata.GetConfState()
	}
	s.entries = pagedLog{}
	s.lineage = new(Lineage)
	s.purged = LogID{Term: Term(metadata.GetTerm()), Index: Index(metadata.GetIndex())}
	s.publishBounds()
	return nil
}
