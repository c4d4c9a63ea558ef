package view_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/scenario"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/core/view"
)

func TestFramesShareAnUnchangedQueueOfWritesAndApplies(t *testing.T) {
	t.Parallel()
	file, err := script.Parse("glassraft 1\nconfig async-storage-writes=true durable-machine=true\nadd-nodes 3 voters=(1,2,3)\n" +
		"campaign 1\nstabilize\nadd-clients 10 reads=0%\n")
	require.NoError(t, err)
	h, err := scenario.Replay(file, func() core.Observer { return check.New() }, func(*history.History) error { return nil })
	require.NoError(t, err)
	c := h.Cluster()
	step := func() {
		e, _ := schedule.Next(c)
		_, err := c.Do(e)
		require.NoError(t, err)
	}
	isApplying := func() bool { _, applies := c.Nodes()[0].Pending(); return len(applies) > 0 }
	for !isApplying() {
		step()
	}
	_, err = c.Do(core.SetDisk{Node: 1, Speed: core.Hangs})
	require.NoError(t, err)

	var frame view.Frame
	for range 2000 {
		frame.Refresh(c, view.PartWork)
		before := frame.Nodes[0].Pending
		step()
		frame.Refresh(c, view.PartWork)
		if after := frame.Nodes[0].Pending; len(after) == len(before) && len(after) > 1 {
			require.Same(t, &before[0], &after[0])
		}
	}
	require.True(t, isApplying())
	require.Greater(t, len(frame.Nodes[0].Pending), 5)
}
