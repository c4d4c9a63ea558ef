package majority_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/core/majority"
	"glassraft/core/say"
	"glassraft/tools/suite"
)

// The oracle is a real election, in a cluster whose timers are too long to start another.
func TestCanWinPredictsTheElection(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		config := core.Defaults()
		o := &config.Options
		o.ElectionTick, o.ElectionTickTop = 1000, 2000
		o.AsyncStorageWrites, o.PreVote = rapid.Bool().Draw(t, "async"), rapid.Bool().Draw(t, "prevote")
		o.Without = rapid.SampledFrom([]core.Rules{0, core.RulesOf(core.RuleMajorityVote), core.RulesOf(core.RuleVoteLogCheck)}).Draw(t, "without")
		w, count := coretest.New(t, config), rapid.IntRange(1, 6).Draw(t, "nodes")
		w.AddVoters(count)
		w.Elect(1)
		anyNode := rapid.SampledFrom(coretest.IDs(count))
		for _, id := range rapid.SliceOfN(anyNode, 0, 3).Draw(t, "falling behind") {
			w.Cut[id] = true
			w.Propose(1, "set x 1")
			w.Settle()
		}
		w.Do(core.Crash{Node: 1})
		w.Do(core.Restart{Node: 1})
		w.Settle()
		clear(w.Cut)
		for range rapid.IntRange(0, 6).Draw(t, "faults") {
			a, b := anyNode.Draw(t, "node"), anyNode.Draw(t, "peer")
			faults := []core.Event{core.Cut{From: a, To: b}, core.SetDisk{Node: a, Speed: core.Hangs}, core.Crash{Node: a}, core.Pause{Node: a}}
			_, _ = w.Try(rapid.SampledFrom(faults).Draw(t, "fault")) // Not every fault is possible.
		}
		for _, d := range majority.Diagnose(w.C) {
			// Without majority-vote, a candidate gives up if too many refusals arrive before the few votes that suffice.
			// Refusing a pre-vote needs no disk.
			mayRefuse := (d.Able | d.Hanging) &^ d.Supporters
			if isRace := d.CanWin && mayRefuse.Len() >= count-count/2; !isRace {
				require.Equal(t, wins(t, w.C, d.Node), d.CanWin, "%+v", d)
			}
			require.True(t, d.CanWin || d.Reasons(coretest.IDs(count)) != nil, "no reason for %+v", d)
		}
	})
}

// wins reports whether a node wins the election that it starts in a copy of the cluster.
func wins(t *rapid.T, c *core.Cluster, id core.NodeID) bool {
	clone, err := c.Clone()
	require.NoError(t, err)
	w := &coretest.World{T: t, C: clone, Results: map[core.HandleID]core.Result{}}
	_, _ = w.Try(core.Campaign{Node: id})                                // It fails if the node doesn't run.
	for end := c.Now() + 200*core.Millisecond; !w.Node(id).IsLeader(); { // Without a rule, a winner may soon panic.
		if w.C.Now() > end || !w.Next() {
			return false
		}
	}
	return true
}

func TestReasons(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		faults          []core.Event
		reasons, losses string
	}{
		{nil, "", ""},
		{[]core.Event{core.Crash{Node: 2}, core.Crash{Node: 3}}, "S2 and S3 are down", "S2 and S3 are down"},
		{
			[]core.Event{core.Pause{Node: 2}, core.SetDisk{Node: 3, Speed: core.Hangs}},
			"S2 is frozen and the disk of S3 hangs", "S2 is frozen and the disk of S3 hangs",
		},
		{
			[]core.Event{core.Cut{From: 1, To: 2}, core.Cut{From: 3, To: 1}},
			"S1 can’t reach S2 and S1 can’t hear S3", "the messages to S2 were lost and the replies from S3 were lost",
		},
		{[]core.Event{core.Cut{From: 1, To: 2}, core.Cut{From: 1, To: 3}}, "S1 reaches nobody else", "the messages to S2 and S3 were lost"},
		{[]core.Event{core.Campaign{Node: 2}}, "S2 is in a later term", "S2 is in a later term"},
		{[]core.Event{core.Campaign{Node: 2}, core.Cut{From: 2, To: 1}}, "S1 can’t hear S2", "S2 is in a later term"},
	} {
		w := coretest.New(t, core.Defaults())
		w.AddVoters(3)
		w.Elect(1)
		for _, e := range row.faults {
			w.Do(e)
		}
		d := majority.Diagnose(w.C)[0]
		require.Equal(t, row.reasons, say.List(d.Reasons(coretest.IDs(3))))
		require.Equal(t, row.losses, say.List(d.PastReasons(coretest.IDs(3))))
		require.Equal(t, []say.Text{"S4 hasn’t been started"}, d.PastReasons([]core.NodeID{4}))
	}
}

func TestARefusalIsAReasonOnlyIfItCostsTheElection(t *testing.T) {
	t.Parallel()
	w := coretest.New(t, core.Defaults())
	w.AddVoters(3)
	w.Elect(1)
	w.Cut[2], w.Cut[3] = true, true
	w.Propose(1, "set x 1")
	w.Settle()
	require.Empty(t, majority.Of(w.C, w.Node(2)).Reasons(coretest.IDs(3)))
	w.Do(core.Crash{Node: 3})
	require.Equal(t, []say.Text{"S3 is down", "S1 has a newer log than S2"}, majority.Of(w.C, w.Node(2)).Reasons(coretest.IDs(3)))
}
