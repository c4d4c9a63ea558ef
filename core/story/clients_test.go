package story_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/core/story"
)

// ledByS1 returns a cluster of three that S1 leads, and its narrator.
func ledByS1(t *testing.T) (*coretest.World, *story.Narrator) {
	w, n := coretest.New(t, core.Defaults()), new(story.Narrator)
	w.Observe = func(e core.Event, effects core.Effects) { n.Observe(w.C, e, effects, nil) }
	w.AddVoters(3)
	w.Elect(1)
	return w, n
}

func TestThePeriodsWithoutAMajorityAreListed(t *testing.T) {
	w, n := ledByS1(t)
	w.Do(core.Crash{Node: 2})
	require.Empty(t, n.Story().WithoutMajority())

	w.Do(core.Crash{Node: 3})
	want := story.Span{Node: 1, Term: 1, FromEvent: w.C.Events(), From: w.C.Now()}
	w.RunFor(100 * core.Millisecond)
	require.Equal(t, []story.Span{want}, n.Story().WithoutMajority())

	w.Do(core.Restart{Node: 2})
	want.ToEvent, want.To = w.C.Events(), w.C.Now()
	require.Equal(t, []story.Span{want}, n.Story().WithoutMajority())
}

func TestACutOffLeaderHasNoMajorityUntilItStepsDown(t *testing.T) {
	w, n := ledByS1(t)
	w.Do(core.Partition{Groups: [][]core.NodeID{{1}, {2, 3}}})
	w.RunUntil(func() bool { return len(w.Leaders()) == 2 })
	w.Do(core.Heal{})
	w.RunUntil(func() bool { return !w.Node(1).IsLeader() })
	spans := n.Story().WithoutMajority()
	require.Len(t, spans, 1)
	require.Equal(t, n.Story().Leaders()[0].ToEvent, spans[0].ToEvent)
}

func TestAHandoverIsNoLossOfTheMajority(t *testing.T) {
	w, n := ledByS1(t)
	w.Do(core.TransferLeader{Node: 1, To: 2})
	w.RunUntil(func() bool { return w.Node(2).IsLeader() })
	require.Empty(t, n.Story().WithoutMajority())
}

func TestAFailoverLastsFromTheCrashToTheElection(t *testing.T) {
	w, n := ledByS1(t)
	require.Nil(t, n.Story().Failover())
	w.Do(core.Crash{Node: 1})
	crash := w.C.Now()
	w.RunUntil(func() bool { return len(w.Leaders()) == 1 })
	f := n.Story().Failover()
	require.Equal(t, []core.Time{crash, w.C.Now()}, []core.Time{f.From, f.To})
	require.Equal(t, "S1 crashed", f.Cause.Text())
}

func TestARemovedLeaderIsListedUntilItStops(t *testing.T) {
	w, n := ledByS1(t)
	w.Do(core.ProposeConfChange{Node: 1, Change: core.ConfChange{Changes: "r1"}})
	w.RunFor(500 * core.Millisecond)
	w.Do(core.Crash{Node: 2})
	w.Do(core.Crash{Node: 1})
	spans := n.Story().WhileRemoved()
	require.Len(t, spans, 1)
	require.Equal(t, w.C.Events(), spans[0].ToEvent)
	require.Empty(t, n.Story().WithoutMajority())
}
