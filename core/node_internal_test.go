package core

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"

	"go.etcd.io/raft/v3/raftpb"
)

// The library rarely calls some of these methods, but each must log its text.
func TestLoggerNotesEachLevelAndThrowsWhatMustNotComeBack(t *testing.T) {
	t.Parallel()
	var out Effects
	var logger raft.Logger = raftLogger{4, &out}
	logger.Debug("a", 1)
	logger.Debugf("b%d", 2)
	logger.Info("c")
	logger.Infof("d%d", 4)
	logger.Warning("e")
	logger.Warningf("f%d", 6)
	logger.Error("g")
	logger.Errorf("h%d", 8)
	logger.Infof("in %v", Membership{Voters: []NodeID{1}}.Raft())
	var trace []byte
	for _, fx := range out {
		trace = append(fx.AppendTrace(trace), '\n')
	}
	require.Equal(t, "S4 DEBUG a1\nS4 DEBUG b2\nS4 INFO c\nS4 INFO d4\nS4 WARN e\nS4 WARN f6\nS4 ERROR g\nS4 ERROR h8\n"+
		"S4 INFO in Voters:[1] VotersOutgoing:[] Learners:[] LearnersNext:[] AutoLeave:false\n", string(trace))
	require.PanicsWithValue(t, "i", func() { logger.Panic("i") })
	require.PanicsWithValue(t, "j1", func() { logger.Panicf("j%d", 1) })
	require.PanicsWithValue(t, "k", func() { logger.Fatal("k") })
	require.PanicsWithValue(t, "l1", func() { logger.Fatalf("l%d", 1) })
}

// A panic from one of our own invariants must not look like a panic of the library.
func TestBrokenInvariantIsNotTakenForThePanicOfANode(t *testing.T) {
	t.Parallel()
	for _, send := range []NodeID{0, 2} {
		var now Time
		network := &simNetwork{now: &now, out: &Effects{}, sent: make([]uint32, 1)}
		require.PanicsWithValue(t, fmt.Sprintf("invariant: message from unknown node %d", uint64(send)), func() {
			network.Send(send, &raftpb.Message{}, nil)
		})
	}
	n, err := NewNode(NodeConfig{ID: 1, Membership: Membership{Voters: []NodeID{1}}})
	require.NoError(t, err)
	require.PanicsWithValue(t, "invariant: broken", func() {
		defer n.afterInput()
		panic("invariant: broken")
	})
	require.True(t, n.Up())
	require.Panics(t, func() { (&simNetwork{}).remove(&Message{}) })
}

func TestDrawsForDifferentThingsDiffer(t *testing.T) {
	t.Parallel()
	seen := map[uint64]bool{}
	note := func(seed uint64, p randomPurpose, a, b, c uint64) {
		d := randomBits(seed, p, a, b, c)
		require.False(t, seen[d], "seed %d purpose %d for %d %d %d", seed, p, a, b, c)
		seen[d] = true
	}
	for a := range uint64(6) {
		for b := range uint64(6) {
			for c := range uint64(6) {
				note(1, purposeElectionTimeout, a, b, c)
				note(1, purposeLatency, a, b, c)
				note(7, purposeElectionTimeout, a, b, c)
			}
		}
	}
	require.EqualValues(t, 5, scaleToRange(17, 5, 5))
	require.EqualValues(t, -2, scaleToRange(9, -3, 0))
}

// A node forgets which requests a proposal belongs to once it has forwarded the proposal.
func TestForwardedProposalsAreForgottenOnceTheyAreSent(t *testing.T) {
	t.Parallel()
	n, err := NewNode(NodeConfig{ID: 1, Membership: Membership{Voters: []NodeID{1, 2}}})
	require.NoError(t, err)
	require.NoError(t, n.Step(&Message{Raft: &raftpb.Message{
		Type: raftpb.MsgHeartbeat.Enum(), From: new(uint64(2)), To: new(uint64(1)), Term: new(uint64(1)),
	}}))
	for range 3 {
		_, err := n.Propose("set x 5")
		require.NoError(t, err)
	}
	require.Len(t, n.forwarded, 3)
	require.NoError(t, n.Ready())
	require.Empty(t, n.forwarded)
	require.EqualValues(t, 3, n.config.Network.(*StubNetwork).Count(raftpb.MsgProp))
}
