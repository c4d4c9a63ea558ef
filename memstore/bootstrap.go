package memstore

import (
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// ErrFixedMembers means that an entry adds a node, which would not learn of the members that were passed to [New].
var ErrFixedMembers = errors.New("no entry or snapshot records the initial members, so a new node could become a second leader (create their disks with memstore.Bootstrap)")

// Bootstrap returns the disk of one of a cluster's initial members. It holds a committed snapshot at index 1, with the
// voters and the state machine's initial state. Every initial member needs the same arguments.
func Bootstrap(voters []uint64, state []byte) (*Store, error) {
	distinct := slices.Compact(slices.Sorted(slices.Values(voters)))
	if len(voters) == 0 || len(distinct) < len(voters) || distinct[0] == 0 {
		return nil, fmt.Errorf("memstore: voters %d (want one or more distinct IDs, other than 0)", voters)
	}
	s, one := New(nil), uint64(1)
	metadata := &raftpb.SnapshotMetadata{Index: &one, Term: &one, ConfState: &raftpb.ConfState{Voters: voters}}
	if err := s.ApplySnapshot(&raftpb.Snapshot{Metadata: metadata, Data: state}); err != nil {
		return nil, err
	}
	return s, s.SetHardState(&raftpb.HardState{Term: &one, Commit: &one})
}

// membersOf returns the IDs in a configuration. An ID may appear twice.
func membersOf(c *raftpb.ConfState) []uint64 {
	return slices.Concat(c.GetVoters(), c.GetVotersOutgoing(), c.GetLearners(), c.GetLearnersNext())
}

// checkAdditions returns ErrFixedMembers if an entry adds a node that would miss the initial members. That can't happen
// once the first entry is purged, because the node then gets a snapshot.
func (s *Store) checkAdditions(entries []*raftpb.Entry) error {
	if s.initialMembers == nil || s.purged.Index > 0 {
		return nil
	}
	for _, e := range entries {
		for _, c := range changesIn(e) {
			adds := c.GetType() == raftpb.ConfChangeAddNode || c.GetType() == raftpb.ConfChangeAddLearnerNode
			if id := c.GetNodeId(); adds && id != 0 && !slices.Contains(membersOf(s.initialMembers), id) {
				return fmt.Errorf("memstore: entry %d adds %v: %w", e.GetIndex(), NodeID(id), ErrFixedMembers)
			}
		}
	}
	return nil
}

// changesIn returns the membership changes in an entry, or none if it can't be decoded.
func changesIn(e *raftpb.Entry) []*raftpb.ConfChangeSingle {
	var change interface {
		proto.Message
		raftpb.ConfChangeI
	}
	switch e.GetType() {
	case raftpb.EntryConfChange:
		change = &raftpb.ConfChange{}
	case raftpb.EntryConfChangeV2:
		change = &raftpb.ConfChangeV2{}
	}
	if change == nil || proto.Unmarshal(e.GetData(), change) != nil {
		return nil
	}
	return change.AsV2().GetChanges()
}
