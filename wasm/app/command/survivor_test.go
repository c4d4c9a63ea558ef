package command_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

func TestTheBestSurvivorHasTheLatestTermNotTheLongestLog(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, pagetest.Three+"campaign 1\nstabilize\npartition 1\npropose 1 set x 1\npropose 1 set x 2\ncampaign 2\nstabilize\n")
	a, _ := m.Dispatcher.ByID(action.ForceNewCluster)
	require.Equal(t, "2", a.Fields[0].Default())
}
