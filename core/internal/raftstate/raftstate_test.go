package raftstate_test

import (
	"io"
	"log"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"glassraft/core/internal/raftstate"
	"glassraft/memstore"
)

var discard = &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}

// node is node 1 of three voters.
type node struct {
	*raft.RawNode
	t      *testing.T
	store  *memstore.Store
	fields raftstate.Accessor
}

func newFollower(t *testing.T) node {
	store := memstore.New(&raftpb.ConfState{Voters: []uint64{1, 2, 3}})
	rn, err := raft.NewRawNode(&raft.Config{
		ID: 1, ElectionTick: 100, HeartbeatTick: 10, MaxInflightMsgs: 8, MaxSizePerMsg: 1 << 20, Storage: store, Logger: discard,
	})
	require.NoError(t, err)
	return wrap(t, rn, store)
}

// newLeader returns a leader of term 1 that has not written its first entry yet.
func newLeader(t *testing.T) node {
	n := newFollower(t)
	require.NoError(t, n.Campaign())
	n.processReady()
	n.receive(raftpb.MsgVoteResp, 0)
	return n
}

func wrap(t *testing.T, rn *raft.RawNode, store *memstore.Store) node {
	fields, err := raftstate.NewAccessor(rn)
	require.NoError(t, err)
	return node{rn, t, store, fields}
}

func (n node) clone() node {
	store := n.store.Clone()
	rn, err := raftstate.Clone(n.RawNode, store, discard)
	require.NoError(n.t, err)
	return wrap(n.t, rn, store)
}

// processReady handles the next Ready and returns its description.
func (n node) processReady() string {
	rd := n.Ready()
	require.NoError(n.t, n.store.Append(rd.Entries))
	n.Advance(rd)
	return raft.DescribeReady(rd, nil)
}

// receive steps a message of term 1 from node 2.
func (n node) receive(kind raftpb.MessageType, index uint64) {
	require.NoError(n.t, n.Step(&raftpb.Message{Type: &kind, From: new(uint64(2)), To: new(uint64(1)), Term: new(uint64(1)), Index: &index}))
}

func (n node) hash() raftstate.Hash { return raftstate.Hash(0).AddNode(n.fields) }

func (n node) requireStatusIsBasicStatus() {
	s := n.BasicStatus()
	role, term, vote, leader, commit := n.fields.Status()
	require.Equal(n.t, []any{s.RaftState, s.GetTerm(), s.GetVote(), s.Lead, s.GetCommit()}, []any{role, term, vote, leader, commit})
}

// CheckLayout checks where the fields are; the tests of the accessor check what they mean.
func TestAccessorDuringAnElection(t *testing.T) {
	t.Parallel()
	n := newFollower(t)
	n.fields.SetElectionTimeout(8)
	for range 7 {
		n.Tick()
	}
	election, _ := n.fields.Elapsed()
	require.Equal(t, 7, election)
	require.False(t, n.fields.MustSync())
	n.requireStatusIsBasicStatus()

	n.Tick()
	require.Equal(t, raft.StateCandidate, n.BasicStatus().RaftState)
	election, _ = n.fields.Elapsed()
	require.Zero(t, election)
	require.True(t, n.fields.MustSync(), "the vote")
	require.Equal(t, 3, n.fields.UnsentMessages(), "two requests and its own vote")
	n.requireStatusIsBasicStatus()

	n.processReady()
	require.False(t, n.fields.MustSync())
	require.Equal(t, map[uint64]bool{1: true}, n.fields.Tracker().Votes)
}

func TestAccessorOfALeader(t *testing.T) {
	t.Parallel()
	n := newLeader(t)
	require.Len(t, n.fields.UnstableEntries(), 1)
	require.EqualValues(t, 1, n.fields.LastUnstableIndex())
	require.True(t, n.fields.MustSync())
	n.processReady()
	require.Empty(t, n.fields.UnstableEntries())

	n.receive(raftpb.MsgAppResp, 1)
	n.requireStatusIsBasicStatus()
	require.True(t, n.fields.HasEntriesToApply())
	require.Zero(t, n.fields.Applied())
	n.processReady()
	require.False(t, n.fields.HasEntriesToApply())
	require.EqualValues(t, 1, n.fields.Applied())

	read := &raftpb.Message{Type: raftpb.MsgReadIndex.Enum(), Entries: []*raftpb.Entry{{Data: []byte("x")}}}
	require.False(t, n.fields.Retains(read))
	require.NoError(t, n.Step(read))
	require.True(t, n.fields.Retains(read))
	confirmed, unconfirmed := n.fields.Reads()
	require.Equal(t, []int{0, 1}, []int{confirmed, unconfirmed})

	n.Tick()
	_, heartbeat := n.fields.Elapsed()
	require.Equal(t, 1, heartbeat)
	n.TransferLeader(3)
	require.EqualValues(t, 3, n.fields.Transferee())
}

func TestKeepsReadLooksAtTheNewestReadFirst(t *testing.T) {
	t.Parallel()
	hasCommitted := newLeader(t)
	hasCommitted.processReady()
	hasCommitted.receive(raftpb.MsgAppResp, 1)
	for name, n := range map[string]node{"waiting for the first commit": newLeader(t), "waiting for a majority": hasCommitted} {
		for _, key := range []string{"x", "y", "z"} {
			n.ReadIndex([]byte(key))
		}
		var seen []string
		require.True(t, n.fields.KeepsRead(func(m *raftpb.Message) bool {
			key := string(m.GetEntries()[0].GetData())
			seen = append(seen, key)
			return key == "y"
		}), name)
		require.Equal(t, []string{"z", "y"}, seen, name)
		require.False(t, n.fields.KeepsRead(func(*raftpb.Message) bool { return false }), name)
	}
}

func TestAccessorSeesAnUnwrittenSnapshot(t *testing.T) {
	t.Parallel()
	n := newFollower(t)
	require.Nil(t, n.fields.UnstableSnapshot())
	require.NoError(t, n.Step(&raftpb.Message{
		Type: raftpb.MsgSnap.Enum(), From: new(uint64(2)), To: new(uint64(1)), Term: new(uint64(1)),
		Snapshot: &raftpb.Snapshot{Metadata: &raftpb.SnapshotMetadata{
			Index: new(uint64(5)), Term: new(uint64(1)), ConfState: &raftpb.ConfState{Voters: []uint64{1, 2, 3}},
		}},
	}))
	require.EqualValues(t, 5, n.fields.UnstableSnapshot().GetMetadata().GetIndex())
}

// The tests of core compare whole clusters with their clones, field by field.
func TestCloneIsIndependentAndBehavesLikeTheOriginal(t *testing.T) {
	t.Parallel()
	original := newLeader(t)
	clone, before := original.clone(), original.hash()
	require.Equal(t, before, clone.hash())
	play := func(n node) string {
		first := n.processReady()
		n.receive(raftpb.MsgAppResp, 1)
		for range 10 {
			n.Tick()
		}
		return first + n.processReady()
	}
	got := play(clone)
	require.Contains(t, got, "MsgHeartbeat")
	require.Equal(t, before, original.hash())
	require.Equal(t, play(original), got)
}

func TestHashIgnoresOnlyTimers(t *testing.T) {
	t.Parallel()
	n := newLeader(t)
	before := n.hash()
	n.Tick()
	n.fields.SetElectionTimeout(7)
	require.Equal(t, before, n.hash())
	n.TransferLeader(3)
	require.NotEqual(t, before, n.hash())
}

func TestHashIgnoresProtobufCaches(t *testing.T) {
	t.Parallel()
	m := &raftpb.Message{Entries: []*raftpb.Entry{{Data: []byte("x")}}}
	before := raftstate.Hash(0).AddValue(m)
	require.Positive(t, proto.Size(m))
	require.Equal(t, before, raftstate.Hash(0).AddValue(m))
	m.Entries[0].Data = []byte("y")
	require.NotEqual(t, before, raftstate.Hash(0).AddValue(m))
}
