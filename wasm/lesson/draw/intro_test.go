package draw_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

// In the first minute, the client appears with its request, and the nodes show the value, because there are no logs.
func TestTheIntroHasAClient(t *testing.T) {
	t.Parallel()
	m, err := app.New(app.DefaultCluster())
	require.NoError(t, err)
	require.NoError(t, m.Update(app.Start{Window: browser.Window{Clock: func() int64 { return 0 }}, Visit: navigation.Visit{First: true, ReducedMotion: true}}))
	var seen []string
	for range 7 {
		require.NoError(t, m.Update(app.Act{ID: action.LessonNext}))
		s := scene.Draw(m)
		entry, _ := scenetest.Find(s, "node.3.entry")
		seen = append(seen, scenetest.WordsIn(s, "log.client")+"|"+scenetest.Attr(entry, "class"))
	}
	const waiting, done = "Client / waits|", "Client / ok|stored committed"
	require.Equal(t, []string{"Client|", "Client|", waiting, waiting + "stored", done, done, done}, seen)
	require.Equal(t, "S3 / follower / x=5", scenetest.WordsIn(scene.Draw(m), "node.3"))
	require.NoError(t, m.Update(app.Act{ID: action.LeaveIntro}))
	require.Equal(t, "S3 / follower / term 2", scenetest.WordsIn(scene.Draw(m), "node.3"))
}
