package history

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/fsm"
	"glassraft/tools/suite"
)

func TestLargeStateMachinesGetFewerCheckpoints(t *testing.T) {
	suite.FullOnly(t, "it needs 400 MB")
	for stateBytes, checkpoints := range map[int]int{checkpointBytesMax: 4, checkpointBytesMax + 1: 0} {
		machine := fsm.NewAppender()
		_, err := machine.Apply(1, make([]byte, stateBytes))
		require.NoError(t, err)
		h, err := NewOf(core.Defaults(), func() fsm.StateMachine { return machine }, nil)
		require.NoError(t, err)
		h.stride = 1
		_, err = h.Do(core.AddNodes{Count: 1})
		for err == nil && h.Len() < 8 {
			_, err = h.Do(core.Tick{Node: 1, Count: 1})
		}
		require.NoError(t, err)
		require.Len(t, h.checkpoints, checkpoints)
	}
}
