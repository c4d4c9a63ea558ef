package recovery_test

// These tests reproduce the library's faults that cost progress. They use nothing of Glassraft, so that they can be copied into a report.

import (
	"io"
	"log"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// bareCluster drives nodes as the library's documentation says. A message waits until its receiver is told to settle.
type bareCluster struct {
	t        *testing.T
	nodes    map[uint64]*raft.RawNode
	disks    map[uint64]*raft.MemoryStorage
	messages []*raftpb.Message
	reads    int // the number of reads that were confirmed
}

// newBareCluster returns a cluster with some nodes, in which node 1 has been elected.
func newBareCluster(t *testing.T, count uint64, members *raftpb.ConfState, adjust func(*raft.Config)) *bareCluster {
	c := &bareCluster{t: t, nodes: map[uint64]*raft.RawNode{}, disks: map[uint64]*raft.MemoryStorage{}}
	var all []uint64
	for id := uint64(1); id <= count; id++ {
		disk := raft.NewMemoryStorage()
		metadata := &raftpb.SnapshotMetadata{ConfState: members, Index: new(uint64(1)), Term: new(uint64(1))}
		require.NoError(t, disk.ApplySnapshot(&raftpb.Snapshot{Metadata: metadata}))
		config := &raft.Config{
			ID: id, ElectionTick: 10, HeartbeatTick: 1, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 16, Applied: 1,
			Storage: disk, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
		}
		adjust(config)
		node, err := raft.NewRawNode(config)
		require.NoError(t, err)
		c.nodes[id], c.disks[id], all = node, disk, append(all, id)
	}
	require.NoError(t, c.nodes[1].Campaign())
	c.settle(all...)
	return c
}

func defaults(*raft.Config) {}

func guarded(c *raft.Config) { c.PreVote, c.CheckQuorum, c.StepDownOnRemoval = true, true, true }

// work handles all that a node has ready.
func (c *bareCluster) work(id uint64) {
	for node := c.nodes[id]; node.HasReady(); {
		ready := node.Ready()
		require.NoError(c.t, c.disks[id].Append(ready.Entries))
		c.messages, c.reads = append(c.messages, ready.Messages...), c.reads+len(ready.ReadStates)
		for _, entry := range ready.CommittedEntries {
			if entry.GetType() == raftpb.EntryConfChangeV2 {
				var change raftpb.ConfChangeV2
				require.NoError(c.t, proto.Unmarshal(entry.GetData(), &change))
				node.ApplyConfChange(&change)
			}
		}
		node.Advance(ready)
	}
}

// receive delivers the messages that wait for a node, and lets it work.
func (c *bareCluster) receive(id uint64) {
	waiting := c.messages
	c.messages = nil
	for _, m := range waiting {
		if m.GetTo() == id {
			_ = c.nodes[id].Step(m) // The library refuses the responses of nodes that it doesn't know.
		} else {
			c.messages = append(c.messages, m)
		}
	}
	c.work(id)
}

// settle lets some nodes talk until they are silent. What they send to others is lost.
func (c *bareCluster) settle(ids ...uint64) {
	for again := true; again; {
		for _, id := range ids {
			c.receive(id)
		}
		c.messages = slices.DeleteFunc(c.messages, func(m *raftpb.Message) bool { return !slices.Contains(ids, m.GetTo()) })
		again = len(c.messages) > 0
	}
}

// run lets a hundred election timeouts pass for some nodes.
func (c *bareCluster) run(ids ...uint64) {
	for range 1000 {
		for _, id := range ids {
			c.nodes[id].Tick()
		}
		c.settle(ids...)
	}
}

// change proposes a change at node 1, and sends it.
func (c *bareCluster) change(text string) {
	changes, err := raftpb.ConfChangesFromString(text)
	require.NoError(c.t, err)
	require.NoError(c.t, c.nodes[1].ProposeConfChange(&raftpb.ConfChangeV2{Changes: changes}))
	c.work(1)
}

func (c *bareCluster) requireNoLeader(ids ...uint64) {
	for _, id := range ids {
		require.NotEqual(c.t, raft.StateLeader, c.nodes[id].Status().RaftState)
	}
}

func voters(ids ...uint64) *raftpb.ConfState { return &raftpb.ConfState{Voters: ids} }

func TestBareLibraryLongestLogAtARemovedVoter(t *testing.T) {
	t.Parallel()
	c := newBareCluster(t, 2, voters(1, 2), guarded)
	c.change("r1")
	c.receive(2)
	require.NoError(t, c.nodes[1].Propose([]byte("x")))
	c.settle(1)
	c.run(1, 2)
	c.requireNoLeader(1, 2)
}

func TestBareLibraryLongestLogAtAPromotedLearner(t *testing.T) {
	t.Parallel()
	c := newBareCluster(t, 4, &raftpb.ConfState{Voters: []uint64{1, 2, 3}, Learners: []uint64{4}}, guarded)
	c.change("v4")
	c.receive(2)
	c.receive(3)
	require.NoError(t, c.nodes[1].Propose([]byte("x")))
	c.work(1)
	c.receive(4)
	c.messages = slices.DeleteFunc(c.messages, func(m *raftpb.Message) bool { return m.GetTo() != 1 || m.GetFrom() == 4 })
	c.settle(1)
	c.nodes[1].Tick() // Its heartbeats tell 2 and 3 that the change is committed.
	c.work(1)
	c.settle(2, 3)
	require.Len(t, c.nodes[2].Status().Config.Voters[0], 4)
	c.run(2, 3, 4)
	c.requireNoLeader(2, 3, 4)
}

func TestBareLibraryReadWaitsAtTheLastVoter(t *testing.T) {
	t.Parallel()
	c := newBareCluster(t, 2, voters(1, 2), defaults)
	c.change("r2")
	c.receive(2)
	c.nodes[1].ReadIndex([]byte("first"))
	c.run(1, 2)
	require.Zero(t, c.reads)
	c.nodes[1].ReadIndex([]byte("second"))
	c.work(1)
	require.Equal(t, 1, c.reads)
}

func TestBareLibraryTransferKeepsTheConfigurationJoint(t *testing.T) {
	t.Parallel()
	c := newBareCluster(t, 4, &raftpb.ConfState{Voters: []uint64{1, 2, 3}, Learners: []uint64{4}}, defaults)
	c.change("v4 r2")
	c.nodes[1].TransferLeader(3)
	c.run(1, 2, 4)
	require.NotEmpty(t, c.nodes[1].Status().Config.Voters[1], "the outgoing voters")
	require.NoError(t, c.nodes[1].Propose([]byte("x")))
	c.settle(1, 2, 4)
	require.Empty(t, c.nodes[1].Status().Config.Voters[1])
}

func TestBareLibraryMemberWithALaterTermIgnoresTheLeader(t *testing.T) {
	t.Parallel()
	c := newBareCluster(t, 4, voters(1, 2, 3, 4), defaults)
	c.change("l3")
	c.settle(1, 2, 3)
	require.NoError(t, c.nodes[4].Campaign())
	c.settle(4, 3)
	require.NoError(t, c.nodes[1].Propose([]byte("x")))
	c.run(1, 2, 3)
	require.Equal(t, raft.StateLeader, c.nodes[1].Status().RaftState)
	require.Less(t, c.nodes[3].Status().GetCommit(), c.nodes[1].Status().GetCommit())
}

// The nodes campaign in turns here, because the library draws its timeouts without a seed.
func TestBareLibraryOldVoterStaysAheadInTerms(t *testing.T) {
	t.Parallel()
	c := newBareCluster(t, 4, voters(1, 2, 3), defaults)
	c.change("v4 r3")
	for range 5 {
		c.settle(1, 3, 4)
		c.nodes[1].Tick()
	}
	require.Equal(t, "(1 2 4)", c.nodes[4].Status().Config.Voters.String())
	require.NoError(t, c.nodes[2].Campaign())
	for range 100 {
		for _, id := range []uint64{2, 4} {
			require.NoError(t, c.nodes[id].Campaign())
			c.settle(2, 4)
			c.requireNoLeader(2, 4)
		}
	}
}
