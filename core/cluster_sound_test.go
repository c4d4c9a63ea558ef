package core_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/core/script"
)

func TestARunStaysUnsoundOnceAnAssumptionIsBroken(t *testing.T) {
	t.Parallel()
	for _, line := range []string{
		"wipe-disk 1", "restore-disk 1", "force-new-cluster 1",
		"restart 1 without=one-vote", "restart 1 break=vote-not-persisted", "add-nodes 1 without=one-vote",
	} {
		t.Run(line, func(t *testing.T) {
			w := coretest.New(t, core.Defaults())
			w.AddVoters(3)
			w.Elect(1)
			w.Settle()
			for _, e := range []core.Event{core.CopyDisk{Node: 1}, core.Crash{Node: 1}, core.Crash{Node: 2}, core.Restart{Node: 2}} {
				w.Do(e)
			}
			require.True(t, w.C.IsSound())
			e, err := script.ParseLine(line)
			require.NoError(t, err)
			w.Do(e)
			require.False(t, w.C.IsSound())
			w.Do(core.Crash{Node: 3})
			w.Do(core.Restart{Node: 3})
			if w.C.Nodes()[0].Up() {
				w.Do(core.Crash{Node: 1})
			}
			correct, err := script.ParseLine("restart 1 without=none break=none")
			require.NoError(t, err)
			w.Do(correct)
			require.False(t, w.C.IsSound())
		})
	}
}
