package session_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
)

func TestStartClientsRaisesTheSpeedOnlyWhileTheyRun(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "play")
	speed := func() int { return session.Speeds[x.Session.Speed] }
	own := speed()
	x.Act(action.StartClients)
	require.Equal(t, 100, speed())
	other := x.Browser.Open(t, "", "play")
	require.Equal(t, own, session.Speeds[other.Session.Speed], "the settings keep the user's own speed")
	x.Pass(5000)
	x = x.Reload()
	require.Equal(t, 100, speed(), "after a reload")
	x.Act(action.StopClients)
	require.Equal(t, own, speed())

	x.Act(action.StartClients)
	pagetest.NewCluster(t, x.Model, 3)
	require.Equal(t, own, speed(), "in a new run")

	x.Act(action.StartClients)
	x.Act(action.Faster)
	x.Act(action.StopClients)
	require.Equal(t, own, speed())
	x.Act(action.StartClients)
	require.Equal(t, 250, speed(), "the user's choice for the load stays")
}
