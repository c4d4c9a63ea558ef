package view_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/core/view"
)

func TestAnOpenCountHasWhatTheNodeHasCounted(t *testing.T) {
	t.Parallel()
	const led, split = "campaign 1\nstabilize\n", "partition 1,2 | 3,4,5\n"
	for name, row := range map[string]struct {
		script string
		kind   view.DecisionKind
		isOpen bool
	}{
		"too few votes":         {split + "campaign 1", view.DecideElection, true},
		"a won election":        {led, view.DecideElection, false},
		"too few copies":        {led + split + "propose 1 set x 1", view.DecideCommit, true},
		"a committed entry":     {led + "propose 1 set x 1", view.DecideCommit, false},
		"no such entry":         {led, view.DecideCommit, false},
		"a follower's entry":    {"campaign 2\nstabilize\n" + split + "propose 2 set x 1", view.DecideCommit, false},
		"too few confirmations": {led + split + "read 1 x", view.DecideRead, true},
		"an answered read":      {led + "read 1 x", view.DecideRead, false},
	} {
		t.Run(name, func(t *testing.T) {
			f, err := script.Parse("glassraft 1\nadd-nodes 5 voters=(1,2,3,4,5)\n" + row.script + "\nstabilize\n")
			require.NoError(t, err)
			r, err := script.NewRunner(f)
			require.NoError(t, err)
			require.Empty(t, r.Run().Differences)
			d := view.Capture(r.History().Cluster()).Nodes[0].OpenCount(row.kind, 2)
			if !row.isOpen {
				require.Nil(t, d)
				return
			}
			require.Equal(t, row.kind, d.Kind)
			require.Equal(t, view.NotYet, d.Outcome)
			require.Equal(t, []core.NodeID{1, 2}, d.Decider().Tally.Counted)
			require.Equal(t, 3, d.Decider().Tally.Needed)
		})
	}
}
