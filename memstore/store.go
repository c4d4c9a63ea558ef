package memstore

import (
	"errors"
	"sync"
	"sync/atomic"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// These errors report mistakes of the caller. The methods wrap them and add the offending
// indexes or terms, so test for them with errors.Is. But where raft.MemoryStorage returns
// one of raft's own errors, so does Store, unwrapped, because raft compares errors with ==.
var (
	// ErrGap means that the new entries start more than one index after the
	// last entry.
	ErrGap = errors.New("entries would leave a gap in the log")
	// ErrMalformed means that an entry is nil or has index 0, or that the
	// indexes in a batch are not consecutive.
	ErrMalformed = errors.New("malformed entries")
	// ErrOutOfRange means that the index is beyond the last entry.
	ErrOutOfRange = errors.New("index is beyond the last entry")
	// ErrInverted means that a range ends before it begins.
	ErrInverted = errors.New("inverted range")
	// ErrConflict means that a LogID's term differs from the log's term at that
	// index.
	ErrConflict = errors.New("term conflicts with the log")
)

// Store is a node's disk in memory. It is safe for concurrent use. Create one
// with Bootstrap or New.
type Store struct {
	mu sync.Mutex

	// hardState is the last saved HardState; it is zero if there is none. It
	// holds plain values because nodes save one with almost every entry, and copying values
	// takes a fifth of the time of cloning a protobuf message.
	hardState hardState
	// snapshot and its metadata are never nil. Its index is 0 until there is a
	// snapshot. The message is never modified in place.
	snapshot *raftpb.Snapshot
	// initialMembers is the initial configuration if a node that joins wouldn't learn it from
	// the log, and nil otherwise. The message is never modified in place.
	initialMembers *raftpb.ConfState

	// purged is the last purged entry, or zero.
	purged LogID
	// entries is the log after purged.
	// Invariant: entries.at(i).Index == purged.Index + 1 + i
	entries pagedLog
	// lineage changes whenever an entry is dropped or replaced; see Lineage. It
	// is never nil.
	lineage *Lineage
	// borrowsLineage is true for a clone until its first append.
	borrowsLineage bool

	// These duplicate purged.Index and lastIndex() for FirstIndex and LastIndex. Raft calls
	// those several times for each message, so they don't take the lock.
	purgedIndex, endIndex atomic.Uint64
}

// Lineage identifies a log that has only grown: as long as a disk returns the
// same *Lineage, no entry was dropped or replaced; entries were at most added
// at the end. This includes clones: if two disks have the same lineage, one log
// is a prefix of the other. A lineage may change even though nothing was
// dropped. Only its address matters; it has no content.
type Lineage struct{ _ byte }

// hardState holds the fields of a raftpb.HardState.
type hardState struct{ term, vote, commit uint64 }

var _ raft.Storage = (*Store)(nil)

// New returns the disk of a node that has never run: no HardState, no snapshot,
// and an empty log that starts at index 1. The node starts with the
// configuration confState, which is nil for a node that joins a cluster.
//
// No log entry records confState, so pass the voters only if no node will ever join:
// Append refuses an entry that adds one. Otherwise, use [Bootstrap].
func New(confState *raftpb.ConfState) *Store {
	s := NewPreconfigured(confState)
	if len(membersOf(confState)) > 0 {
		s.initialMembers = proto.CloneOf(confState)
	}
	return s
}

// NewPreconfigured is like New, but lets nodes join. That is safe only if every node starts
// with the same confState, even one that joins later and isn't listed, as in package core.
func NewPreconfigured(confState *raftpb.ConfState) *Store {
	snapshot := &raftpb.Snapshot{Metadata: &raftpb.SnapshotMetadata{ConfState: proto.CloneOf(confState)}}
	return &Store{snapshot: raftpb.EnsureSnapshot(snapshot), lineage: new(Lineage)}
}

// Clone returns an independent copy of the disk. It takes the same time for any
// length of the log, because both disks share the log's pages. So a clone keeps
// alive the entries that its original drops, and may keep up to a page of later ones.
func (s *Store) Clone() *Store {
	s.mu.Lock()
	defer s.mu.Unlock()
	clone := &Store{
		hardState:      s.hardState,
		snapshot:       s.snapshot,
		initialMembers: s.initialMembers,
		purged:         s.purged,
		entries:        s.entries.clone(),
		lineage:        s.lineage,
		borrowsLineage: true,
	}
	clone.publishBounds()
	return clone
}

// InitialState returns the last saved HardState, or nil if there is none, and
// the newest snapshot's configuration, which is never nil. The error is always
// nil. It implements raft.Storage.
func (s *Store) InitialState() (*raftpb.HardState, *raftpb.ConfState, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	confState := raftpb.EnsureConfState(proto.CloneOf(s.snapshot.GetMetadata().GetConfState()))
	if s.hardState == (hardState{}) {
		return nil, confState, nil
	}
	h := s.hardState
	return &raftpb.HardState{Term: &h.term, Vote: &h.vote, Commit: &h.commit}, confState, nil
}

// SetHardState saves the term, vote and commit index. It ignores an empty or nil HardState,
// which in a Ready means that nothing has changed. The error is always nil. It is a method of raft.MemoryStorage.
func (s *Store) SetHardState(h *raftpb.HardState) error {
	if raft.IsEmptyHardState(h) {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.hardState = hardState{term: h.GetTerm(), vote: h.GetVote(), commit: h.GetCommit()}
	return nil
}

// Vote returns the saved term and the node's vote in it (Raft paper §5.2). If
// this part of the HardState is lost, one term can elect two leaders.
func (s *Store) Vote() Vote {
	s.mu.Lock()
	defer s.mu.Unlock()
	return Vote{Term: Term(s.hardState.term), Node: NodeID(s.hardState.vote)}
}
