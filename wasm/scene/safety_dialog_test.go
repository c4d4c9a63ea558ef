package scene_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

func TestTheSafetyDialogListsABrokenStepRule(t *testing.T) {
	t.Parallel()
	config := core.Defaults()
	config.CheckSteps = true
	m, err := app.New(config, 3)
	require.NoError(t, err)
	require.NoError(t, m.Update(app.Act{ID: action.ShowSafety}))
	require.Contains(t, scenetest.TextIn(scene.Draw(m), "card"), "also checks each step")
	require.NotContains(t, scenetest.TextIn(scene.Draw(m), "card"), "Majority Vote")

	// The library breaks no rule, so the checker is shown an effect that never happened.
	m, err = app.New(config, 3)
	require.NoError(t, err)
	h := m.Session.History()
	h.Observer().Observe(h.Cluster(), core.Campaign{Node: 1}, core.Effects{core.StateChanged{Node: 1, After: core.State{Role: core.Leader}}})
	require.NoError(t, m.Update(app.Act{ID: action.ShowSafety}))
	s := scene.Draw(m)
	require.Contains(t, scenetest.TextIn(s, "safety.badge"), "1 property violated")
	require.Contains(t, scenetest.TextIn(s, "safety.list"), "✗ Majority Vote")
	require.Contains(t, scenetest.TextIn(s, "safety.list"), "S1 becomes leader of term 0, though it was a follower in term 0.")
}
