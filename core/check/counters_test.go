package check_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/coretest"
)

func TestEachBrokenContractIsAMistake(t *testing.T) {
	t.Parallel()
	require.Equal(t, 2, observed(t, core.Effects{core.ContractBroken{Node: 1}}, core.Effects{core.ContractBroken{Node: 3}}).Mistakes())
}

func TestAppliedInDoubtCountsOnlyTheRequestsOwnEntry(t *testing.T) {
	t.Parallel()
	ended := func(o core.Outcome) core.Effect {
		return core.RequestDone{Handle: core.HandleID{Node: 2, Seq: 1}, Result: core.Result{Outcome: o}}
	}
	for name, row := range map[string]struct {
		effects core.Effects
		want    int
	}{
		"in doubt and applied":  {core.Effects{placed(2, 3, 1), ended(core.InDoubt), applied(1, entry(3, 1, "a"))}, 1},
		"answered":              {core.Effects{placed(2, 3, 1), ended(core.Answered), applied(1, entry(3, 1, "a"))}, 0},
		"not applied":           {core.Effects{placed(2, 3, 1), ended(core.InDoubt)}, 0},
		"another entry applied": {core.Effects{placed(2, 3, 1), ended(core.InDoubt), applied(1, entry(4, 1, "a"))}, 0},
		"never appended":        {core.Effects{ended(core.InDoubt)}, 0},
	} {
		t.Run(name, func(t *testing.T) { require.Equal(t, row.want, observed(t, row.effects).AppliedInDoubt()) })
	}
}

func TestSplitVotesCountOnceATermUntilSomebodyWins(t *testing.T) {
	t.Parallel()
	cluster, checker := coretest.New(t, core.Defaults()).C, check.New()
	do := func(e core.Event) {
		effects, err := cluster.Do(e)
		require.NoError(t, err)
		checker.Observe(cluster, e, effects)
	}
	// elect lets the candidates campaign at once, and returns the number of split votes after the last answer.
	elect := func(candidates ...core.NodeID) int {
		for _, id := range candidates {
			do(core.Campaign{Node: id})
		}
		for range 3 {
			for _, n := range cluster.Nodes() {
				for n.HasReady() {
					do(core.Ready{Node: n.ID()})
				}
			}
			for len(cluster.InFlight()) > 0 {
				do(core.Deliver{Msg: cluster.InFlight()[0].ID, Now: true})
			}
		}
		return checker.SplitVotes()
	}
	do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}})
	require.Equal(t, 1, elect(1, 2, 3))
	require.Equal(t, 2, elect(3, 2, 1))
	require.Equal(t, 0, elect(2))
}
