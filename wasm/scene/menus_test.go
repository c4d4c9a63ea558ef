package scene_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

func TestThePaletteFindsALossyLinkOrSaysThatNothingMatches(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, scenetest.LedCluster, app.Act{ID: action.OpenPalette})
	pagetest.TypeQuery(t, m, "xyzzy")
	require.Equal(t, []string{"None of the actions that are possible now matches."}, scenetest.TextsOf(scene.Draw(m), "no-match"))
	for _, word := range []string{"slow", "lossy"} {
		pagetest.TypeQuery(t, m, word)
		require.Empty(t, scenetest.TextsOf(scene.Draw(m), "no-match"), word)
		require.Contains(t, scenetest.TextIn(scene.Draw(m), "palette.list"), "Slow or lossy link", word)
	}
	pagetest.Send(t, m, app.Submit{})
	require.Equal(t, []string{"Set"}, scenetest.TextsOf(scene.Draw(m), "dialog-submit"))
}
