package memstore_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/memstore"
)

// go doc doesn't print examples, so the package's comment repeats their code.
func TestDocCodeMatchesExample(t *testing.T) {
	t.Parallel()
	doc, err := os.ReadFile("doc.go")
	require.NoError(t, err)
	example, err := os.ReadFile("example_test.go")
	require.NoError(t, err)
	blocks := regexp.MustCompile(`(?m)(^//\t.*\n)+`).FindAllString(string(doc), -1)
	require.NotEmpty(t, blocks)
	for _, block := range blocks {
		require.Contains(t, string(example), strings.ReplaceAll(block, "//\t", ""))
	}
}

func TestJoinAsDocumented(t *testing.T) {
	t.Parallel()
	c := electedCluster(t, bootstrapped)
	c.join(4, c[1])
	require.Equal(t, "(1 2 3 4)", c[4].Status().Config.Voters.String())

	// S4 is cut off for the longest election timeout.
	alone := cluster{4: c[4]}
	for range 20 {
		alone[4].Tick()
		alone.settle()
	}
	require.Equal(t, raft.StateCandidate, alone[4].Status().RaftState)
	require.ErrorIs(t, alone[4].Propose([]byte("set x alone")), raft.ErrProposalDropped)
}

// This is why New refuses to let a node join.
func TestANewNodeMissesVotersThatNoEntryRecords(t *testing.T) {
	t.Parallel()
	c := electedCluster(t, func(_ *testing.T, voters []uint64) *memstore.Store {
		return memstore.NewPreconfigured(&raftpb.ConfState{Voters: voters})
	})
	c.join(4, c[1])
	require.Equal(t, "(4)", c[4].Status().Config.Voters.String())

	leader := electedCluster(t, withFixedVoters)[1]
	require.NoError(t, leader.ProposeConfChange(oneChange(raftpb.ConfChangeAddNode, 4)))
	require.ErrorIs(t, save(leader.disk, leader.Ready()), memstore.ErrFixedMembers)
}

func TestSaveEachReadyAsDocumented(t *testing.T) {
	t.Parallel()
	for name, newDisk := range map[string]diskMaker{"bootstrapped": bootstrapped, "fixed voters": withFixedVoters} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			leader := electedCluster(t, newDisk)[1]
			leader.Tick() // The next Ready has only heartbeats.
			require.NoError(t, save(leader.disk, leader.Ready()))

			_, last := leader.disk.LogState()
			require.EqualValues(t, leader.Status().GetCommit(), last.Index)
			require.Equal(t, memstore.Vote{Term: last.Term, Node: 1}, leader.disk.Vote())
			_, members, err := leader.disk.InitialState()
			require.NoError(t, err)
			require.Equal(t, []uint64{1, 2, 3}, members.GetVoters())
		})
	}
}

// diskMaker returns the disk of an initial member.
type diskMaker func(t *testing.T, voters []uint64) *memstore.Store

func bootstrapped(t *testing.T, voters []uint64) *memstore.Store {
	disk, err := memstore.Bootstrap(voters, nil)
	require.NoError(t, err)
	return disk
}

func withFixedVoters(_ *testing.T, voters []uint64) *memstore.Store {
	return memstore.New(&raftpb.ConfState{Voters: voters})
}

// electedCluster returns three nodes that S1 leads.
func electedCluster(t *testing.T, newDisk diskMaker) cluster {
	c, voters := cluster{}, []uint64{1, 2, 3}
	for _, id := range voters {
		c.start(id, newDisk(t, voters))
	}
	require.NoError(t, c[1].Campaign())
	c.settle()
	return c
}
