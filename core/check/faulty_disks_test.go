package check_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/coretest"
)

// broken is a cluster with a checker that observes every event.
type broken struct {
	*coretest.World
	checker *check.Checker
	lies    core.NodeID // a node whose disk reports writes of entries, but doesn't keep them
}

// newBroken returns a cluster with the given number of voters.
func newBroken(t *testing.T, nodes int) *broken {
	b := &broken{World: coretest.New(t, core.Defaults()), checker: check.New()}
	b.Observe = func(e core.Event, fx core.Effects) {
		b.checker.Observe(b.C, e, slices.DeleteFunc(slices.Clone(fx), func(fx core.Effect) bool {
			wrote, ok := fx.(core.EntriesAppended)
			return ok && wrote.Node == b.lies
		}))
	}
	b.AddVoters(nodes)
	return b
}

// firsts returns the first violation of each property, in order.
func (b *broken) firsts() []string {
	var reasons []string
	known := map[check.Property]bool{}
	for _, v := range b.checker.Violations() {
		if !known[v.Property] {
			known[v.Property] = true
			reasons = append(reasons, v.Property.String()+": "+v.Reason)
		}
	}
	return reasons
}

// Raft paper §5.2: a vote must survive a crash. If a disk forgets it, one term can
// get two leaders.
func TestADiskThatForgetsItsVoteElectsTwoLeaders(t *testing.T) {
	t.Parallel()
	b := newBroken(t, 3)
	b.Cut[3] = true
	b.Elect(1)
	clear(b.Cut)
	b.Do(core.Crash{Node: 2})
	// The disk would ignore an empty HardState, so give it a vote in term 0.
	require.NoError(t, b.Node(2).Disk().SetHardState(core.HardState{Vote: core.Vote{Node: 2}}.Raft()))
	require.NoError(t, b.Node(2).Disk().TruncateFrom(1))
	require.Empty(t, b.checker.Violations())
	b.Do(core.Restart{Node: 2})
	b.Cut[1] = true
	b.Elect(3)
	require.Equal(t, []string{
		"Monotonic Term: S2 restarts in term 0, though it saved term 1.",
		"Monotonic Commit: S2 restarts with commit index 0, though it saved 1.",
		"Election Safety: S3 becomes leader of term 1, but S1 was elected in that term already.",
	}, b.firsts())
}

// Raft paper, Figure 2: acknowledged entries must survive a crash. If a disk forgets
// them, a node without committed entries can be elected.
func TestADiskThatForgetsItsLogLetsMachinesDiverge(t *testing.T) {
	t.Parallel()
	b := newBroken(t, 3)
	b.Cut[3] = true
	b.Elect(1)
	b.Do(core.Propose{Node: 1, Request: "set x lost"})
	b.Settle()
	b.Do(core.Crash{Node: 2})
	require.NoError(t, b.Node(2).Disk().TruncateFrom(1))
	require.NoError(t, b.Node(2).Disk().SetHardState(core.HardState{Vote: core.Vote{Term: 1, Node: 1}}.Raft()))
	require.Empty(t, b.checker.Violations())
	b.Do(core.Restart{Node: 2})
	b.Cut = map[core.NodeID]bool{1: true}
	b.Do(core.Campaign{Node: 3}) // in term 1, where S2 has voted
	b.Settle()
	b.Elect(3)
	require.Equal(t, []string{
		"Monotonic Commit: S2 restarts with commit index 0, though it saved 2.",
		"Leader Completeness: S3 becomes leader of term 2 without entry 2 (term 1), which S1 considered committed in term 1.",
		"State Machine Safety: S3 applies entry 1 (term 2), but S1 applied an entry from term 1 at that index.",
	}, b.firsts())
}

// Raft dissertation §3.8: a follower acknowledges only entries that are on its disk.
// If it acknowledges others, the leader commits too early.
func TestADiskThatLiesLetsALeaderCommitTooEarly(t *testing.T) {
	t.Parallel()
	b := newBroken(t, 3)
	b.Cut[3], b.lies = true, 2
	b.Elect(1)
	require.Equal(t, []string{
		"Durable Commit: S1 treats entry 1 (term 1) as committed, but only S1 of the voters S1, S2 and S3 has it on disk.",
	}, b.firsts())
}
