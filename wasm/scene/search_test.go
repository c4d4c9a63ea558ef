package scene_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/search"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

func TestSearchIsShownUntilItEnds(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Update(app.Act{ID: action.RunUntil}))
	require.NoError(t, m.Update(app.Input{Field: "condition", Text: "leaders = 3"}))
	instead, ok := scenetest.Find(scene.Draw(m), "card.instead")
	require.True(t, ok)
	require.NoError(t, m.Update(app.Act{ID: action.ID(scenetest.Attr(instead, "data-act")), Arg: scenetest.Attr(instead, "data-arg")}))
	require.Nil(t, m.Dialogs.Current)

	var painter scene.Painter // It must not reuse the bar that it draws first.
	painter.Draw(m)
	require.NoError(t, m.Update(app.SearchProgress{Run: search.RunsMax / 4}))
	s := painter.Draw(m)
	text, ok := scenetest.Find(s, "searching.text")
	require.True(t, ok)
	require.Equal(t, "Searching for a run in which this holds: leaders = 3", text.Text)
	bar, _ := scenetest.Find(s, "searching.part")
	require.True(t, scenetest.ListsOfPatch(t).Tags[bar.Tag])
	require.Equal(t, "0.250", scenetest.Attr(bar, "value"))

	require.Len(t, scenetest.TextsOf(s, "find-end"), 1)
	m.Window.TakeRequests()
	require.NoError(t, m.Update(app.Act{ID: action.CancelSearch}))
	require.Equal(t, []browser.Request{browser.StartSearch{}}, m.Window.TakeRequests(), "the workers must end")
	require.Empty(t, scenetest.TextsOf(scene.Draw(m), "searching"))
}
