package scene_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/scene"
)

// In the first minute, the stage shows a client with its request and its answer. Later, the Clients panel shows them.
func TestTheIntroHasAClient(t *testing.T) {
	t.Parallel()
	m, err := app.New(app.DefaultCluster())
	require.NoError(t, err)
	require.NoError(t, m.Update(app.Start{Window: browser.Window{Clock: func() int64 { return 0 }}, Visit: navigation.Visit{First: true, ReducedMotion: true}}))
	var seen []string
	for range 7 {
		require.NoError(t, m.Update(app.Act{ID: action.LessonNext}))
		says := ""
		for _, e := range new(scene.Painter).Draw(m).All() {
			if strings.HasPrefix(e.Key, "client.") && strings.HasSuffix(e.Key, ".text") {
				says = e.Text
			}
		}
		seen = append(seen, says)
	}
	require.Equal(t, []string{"", "", "x=5", "x=5", "ok", "ok", "ok"}, seen)
	require.NoError(t, m.Update(app.Act{ID: action.LeaveIntro}))
	for _, e := range new(scene.Painter).Draw(m).All() {
		require.NotEqual(t, "client", e.Key)
	}
}
