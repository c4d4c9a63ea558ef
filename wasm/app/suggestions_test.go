package app_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

func TestANewClusterWithClientsTakesOverTheSettingsAndKeepsTheOldRun(t *testing.T) {
	t.Parallel()
	for _, settings := range []string{"", core.Etcd} {
		x := pagetest.NewBrowser().Open(t, "", "")
		require.NoError(t, x.Session.Load("glassraft 1\nconfig inflight=7\nadd-nodes 4 voters=(1,2,3,4)\ncampaign 2\nstabilize\n"))
		require.NoError(t, x.Do("crash 3"))
		x.Send(app.SaveNow{})
		oldRun, oldOptions := x.Run, x.Session.History().Cluster().Options()

		x.Act(action.NewWithClients, settings)
		x.Send(app.SaveNow{})
		c := x.Session.History().Cluster()
		require.Equal(t, settings == "", c.Options() == oldOptions)
		require.Equal(t, settings == core.Etcd, script.ResemblesEtcd(c.Options()))
		require.Len(t, c.Nodes(), 4)
		require.True(t, c.Nodes()[0].IsLeader() && c.Nodes()[2].Up())
		require.True(t, c.HasSteadyLoad() && x.Session.IsPlaying())
		require.NotEqual(t, oldRun, x.Run)
		require.Contains(t, x.Browser.Runs, oldRun)
	}
}
