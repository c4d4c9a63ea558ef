package scene_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

func TestASavedRunIsOfferedAndListed(t *testing.T) {
	t.Parallel()
	const hourMs = 3_600_000
	value, err := json.Marshal(autosave.Record{Version: 1, Written: hourMs, Event: 3, Total: 8})
	require.NoError(t, err)
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Update(app.Start{
		Window: browser.Window{TabID: "tab", Clock: func() int64 { return 3 * hourMs }},
		Visit:  navigation.Visit{SavedRuns: []autosave.Entry{{ID: "old-1", Value: string(value)}}},
	}))
	require.NoError(t, m.Update(app.RunsListed{Entries: []autosave.Entry{{ID: "old-1", Value: string(value)}}}))
	button, ok := scenetest.Find(scene.Draw(m), "banner.0")
	require.True(t, ok)
	require.Equal(t, string(action.OpenSavedRun), scenetest.Attr(button, "data-act"))
	require.Equal(t, "old-1", scenetest.Attr(button, "data-arg"))

	require.NoError(t, m.Update(app.Act{ID: action.ListSavedRuns}))
	about, ok := scenetest.Find(scene.Draw(m), "kept.old-1.about")
	require.True(t, ok)
	require.Equal(t, "event 3 of 8, 2 hours ago", about.Text)
	require.Equal(t, []string{"Open"}, scenetest.TextsOf(scene.Draw(m), "open-kept"))

	require.NoError(t, m.Update(app.RunsListed{Entries: []autosave.Entry{{ID: "old-1", Value: string(value), Open: true}}}))
	require.Equal(t, []string{"Open a copy"}, scenetest.TextsOf(scene.Draw(m), "open-kept"))
	require.Empty(t, scenetest.TextsOf(scene.Draw(m), "forget-kept"))
}
