package timeline_test

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/timeline"
)

// A branch is described by a user's action on it, or by an election, but not by a message
// that arrives on every branch.
func TestWhatABranchIsAbout(t *testing.T) {
	t.Parallel()
	m, _ := pagetest.Led(t, 3)
	at := m.Session.Total()
	require.NoError(t, m.Do("run for 60ms"))
	require.NoError(t, m.Seek(at))
	require.NoError(t, m.Do("pause 1"))
	fork := func() timeline.Fork { return m.Timeline.Forks()[0] }
	first, length := fork().To, fork().Events
	require.Greater(t, length, 5)
	require.NotNil(t, fork().Event, "a branch with only routine events has a description, too")

	pagetest.Act(t, m, action.GoToBranch, strconv.Itoa(int(first)))
	require.Equal(t, core.Pause{Node: 1}, fork().Event)
	pagetest.Press(t, m, action.Last)
	require.NoError(t, m.Do("crash 2"))
	pagetest.Act(t, m, action.GoToBranch, strconv.Itoa(int(fork().To)))
	require.Equal(t, first, fork().To)
	require.Equal(t, core.Crash{Node: 2}, fork().Event)
	require.Equal(t, length+1, fork().Events)
}
