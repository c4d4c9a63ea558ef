package recovery_test

// These tests go on from bare_library_test.go, with the faults that come from the nodes' options.

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

func TestBareLibraryOnlySomeNodesHaveCheckQuorum(t *testing.T) {
	c := newBareCluster(t, 3, voters(1, 2, 3), func(config *raft.Config) { config.CheckQuorum = config.ID != 3 })
	require.NoError(t, c.nodes[3].Campaign())
	require.NoError(t, c.nodes[1].Propose([]byte("x")))
	c.run(1, 2, 3)
	require.Equal(t, raft.StateLeader, c.nodes[1].Status().RaftState)
	require.Less(t, c.nodes[3].Status().Applied, c.nodes[1].Status().Applied)
}

func TestBareLibraryShorterTimeoutKeepsTheOthersFromCampaigning(t *testing.T) {
	c := newBareCluster(t, 3, voters(1, 2, 3), func(config *raft.Config) {
		if config.ID != 3 {
			config.ElectionTick *= 2
		}
	})
	require.NoError(t, c.nodes[1].Propose([]byte("x")))
	c.settle(1, 2)
	require.NoError(t, c.nodes[3].Campaign())
	c.settle(1, 2, 3)
	c.run(1, 2, 3)
	c.requireNoLeader(1, 2, 3)
}

func TestBareLibraryDroppedChangeBlocksTheNextOne(t *testing.T) {
	c := newBareCluster(t, 3, voters(1, 2, 3), func(config *raft.Config) { config.MaxUncommittedEntriesSize = 1 })
	changes, err := raftpb.ConfChangesFromString("l4")
	require.NoError(t, err)
	require.NoError(t, c.nodes[1].Propose([]byte("x")))
	require.ErrorIs(t, c.nodes[1].ProposeConfChange(&raftpb.ConfChangeV2{Changes: changes}), raft.ErrProposalDropped)
	for learners := range 2 { // The first retry is lost, and the second one works.
		c.run(1, 2, 3)
		c.change("l4")
		c.run(1, 2, 3)
		require.Len(t, c.nodes[1].Status().Config.Learners, learners)
	}
}
