package scene_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

// An embedded player has no bar of actions.
func TestAnEmbeddedPlayerCanStopItsClients(t *testing.T) {
	t.Parallel()
	m := loaded(t, fiveWithLeader)
	require.NotContains(t, scenetest.TextsOf(scene.Draw(m), "stop-embedded-clients"), "Stop clients")
	m.Window.Embedded = true
	require.Contains(t, scenetest.TextsOf(scene.Draw(m), "stop-embedded-clients"), "Stop clients")
}
