package command_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

func setFaults(x *pagetest.Tab, pairs ...string) {
	x.Act(action.SetFaults)
	for i := 0; i < len(pairs); i += 2 {
		x.Send(app.Input{Field: pairs[i], Text: pairs[i+1]})
	}
	x.Send(app.Submit{})
}

func TestRandomFaultsKeepTheNetworkSettings(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(*pagetest.Tab) *pagetest.Tab{
		"their time is over": func(x *pagetest.Tab) *pagetest.Tab { require.NoError(t, x.Do("run for 2s")); return x },
		"End the faults":     func(x *pagetest.Tab) *pagetest.Tab { x.Act(action.EndFaults); return x },
		"the level none":     func(x *pagetest.Tab) *pagetest.Tab { setFaults(x, "level", "calm"); return x },
		"a command":          func(x *pagetest.Tab) *pagetest.Tab { require.NoError(t, x.Do("hostility calm")); return x },
		"the end after a reload": func(x *pagetest.Tab) *pagetest.Tab {
			x = x.Reload()
			require.True(t, x.Session.HasRandomFaults())
			require.NoError(t, x.Do("run for 2s"))
			return x
		},
		"Stop the faults":   func(x *pagetest.Tab) *pagetest.Tab { x.Act(action.PlayQuiet); return x },
		"Stop after reload": func(x *pagetest.Tab) *pagetest.Tab { x = x.Reload(); x.Act(action.PlayQuiet); return x },
	} {
		x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion)
		cluster := func() *core.Cluster { return x.Session.History().Cluster() }
		requireSlowLink := func() {
			link, _, err := cluster().Link(core.LinkID{From: 1, To: 2})
			require.NoError(t, err)
			require.Equal(t, 300*core.Millisecond, link.LatencyMax, name)
		}
		setFaults(x, "latency-min", "80", "latency-max", "100", "loss", "1")
		require.NoError(t, x.Do("link 1 2 latency-min-us=200000 latency-max-us=300000"))
		chosen := cluster().UsualLink()
		setFaults(x, "level", "rough", "for", "2")
		require.NoError(t, x.Do("run for 300ms"))
		require.Equal(t, chosen.LatencyMax, cluster().UsualLink().LatencyMax, name)
		require.Greater(t, cluster().UsualLink().Loss, chosen.Loss, name)
		requireSlowLink()

		x = end(x)
		require.NoError(t, x.Forward(1))
		require.False(t, x.Session.HasRandomFaults(), name)
		require.Equal(t, chosen, cluster().UsualLink(), name)
		requireSlowLink()
	}
}

func TestTheNetworkCanBeEditedWithAndDuringRandomFaults(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion)
	setFaults(x, "latency-max", "40", "level", "cruel", "for", "2")
	require.NoError(t, x.Do("run for 300ms"))
	weather := x.Session.Weather()
	setFaults(x, "latency-min", "30")
	require.Equal(t, weather, x.Session.Weather())
	require.NoError(t, x.Do("run for 3s"))
	require.Equal(t, core.Link{LatencyMin: 30 * core.Millisecond, LatencyMax: 40 * core.Millisecond}, x.Session.History().Cluster().UsualLink())
}
