package check_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/coretest"
	"glassraft/core/schedule"
	"glassraft/tools/suite"
)

// honest is a run of the real library, with clients and without deliberate bugs.
type honest struct {
	*coretest.World
	checker *check.Checker
	lone    bool // some node knew only one voter; see requireHonest
}

func newHonest(t require.TestingT, config core.Config) *honest {
	h := &honest{World: coretest.New(t, config), checker: check.New()}
	h.Observe = func(e core.Event, fx core.Effects) {
		h.checker.Observe(h.C, e, fx)
		for _, n := range h.C.Nodes() {
			m := n.Membership()
			h.lone = h.lone || len(m.Voters) == 1 || len(m.Outgoing) == 1
		}
		h.requireSameDisks()
	}
	return h
}

// requireSameDisks compares the checker's view of each disk with the disk.
func (h *honest) requireSameDisks() {
	for _, n := range h.C.Nodes() {
		purged, last := n.Disk().LogState()
		for _, id := range []core.LogID{purged, last, {Index: (purged.Index + last.Index) / 2}} {
			if id.Term == 0 && id.Index > purged.Index {
				term, err := n.Disk().Term(uint64(id.Index))
				require.NoError(h.T, err)
				id.Term = core.Term(term)
			}
			if id.Term == 0 {
				continue
			}
			term, found, end := h.checker.OnDisk(n.ID(), id.Index)
			require.True(h.T, found)
			require.Equal(h.T, id, core.LogID{Term: term, Index: id.Index}, "on the disk of %v", n.ID())
			require.Equal(h.T, last.Index, end, "on the disk of %v", n.ID())
		}
	}
}

// requireHonest checks that there are no violations. It skips linearizability if there
// was a single voter: the library lets it answer a read with an old value after a
// restart (core/paper, TestLoneVoterAnswersAReadWithThePastAfterARestart).
func (h *honest) requireHonest() {
	for _, v := range h.checker.Violations() {
		require.True(h.T, h.lone && v.Property == check.Linearizability, "%v", v)
	}
}

// drawHonest draws a run with the given number of events.
func drawHonest(t *rapid.T, events int) *honest {
	config := core.Defaults()
	config.Seed = rapid.Uint64().Draw(t, "seed")
	for _, option := range []string{"prevote", "checkquorum", "async-storage-writes", "durable-machine"} {
		if rapid.Bool().Draw(t, option) {
			require.NoError(t, config.Options.SetOption(option, "true"))
		}
	}
	if rapid.Bool().Draw(t, "small") {
		config.Options.MaxInflightMsgs, config.Options.MaxSizePerMsg, config.Options.MaxCommittedSizePerReady = 1, 0, 1
	}
	h := newHonest(t, config)
	h.Do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}[:rapid.SampledFrom([]int{3, 3, 2, 1}).Draw(t, "voters")]})
	clients := core.DefaultClient()
	clients.Keys = 2
	h.Do(core.AddClients{Count: 3, Options: clients})
	oneIn := rapid.SampledFrom([]uint64{30, 10, 100, 2}).Draw(t, "one in")
	for _, choice := range rapid.SliceOfN(rapid.Uint64(), events, events).Draw(t, "choices") {
		e, ok := schedule.Chaos(h.C, choice, oneIn)
		require.True(t, ok)
		h.Do(e)
	}
	return h
}

func TestHonestRunsBreakNothing(t *testing.T) { suite.CheckCostly(t, honestRunsBreakNothing) }

func honestRunsBreakNothing(t *rapid.T) {
	for range 4 {
		drawHonest(t, 300).requireHonest()
	}
}

// A clone continues like the original, and neither sees what the other observes.
func TestCloneHasSeenTheSame(t *testing.T) { suite.CheckCostly(t, cloneHasSeenTheSame) }

func cloneHasSeenTheSame(t *rapid.T) {
	h := drawHonest(t, 200)
	middle := rapid.IntRange(0, len(h.Events)).Draw(t, "middle")
	upTo := func() *honest {
		half := newHonest(t, h.C.Config())
		for _, e := range h.Events[:middle] {
			half.Do(e)
		}
		return half
	}
	half := upTo()
	kept := half.checker.Clone().(*check.Checker)
	cluster, err := half.C.Clone()
	require.NoError(t, err)
	second := newHonest(t, h.C.Config())
	second.C, second.checker = cluster, half.checker.Clone().(*check.Checker)
	for _, e := range h.Events[middle:] {
		second.Do(e)
	}
	second.requireHonest()
	require.Equal(t, h.checker.Clone(), second.checker.Clone())
	// The original and the first clone know nothing of what the second clone observed.
	fresh := upTo().checker.Clone()
	require.Equal(t, fresh, half.checker.Clone())
	require.Equal(t, fresh, kept.Clone())
	for _, e := range h.Events[middle:] {
		half.Do(e)
	}
	require.Equal(t, h.checker.Clone(), half.checker.Clone())
}
