package course_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/panels"
)

func TestTheLibraryListsTheSitesScripts(t *testing.T) {
	t.Parallel()
	m, err := app.New(core.Defaults(), 3)
	require.NoError(t, err)
	m.Course.Lessons = slices.Clone(pagetest.CourseLessons)
	index := "scripts/index.json"
	pagetest.Act(t, m, action.ListScripts, "")
	require.Equal(t, []browser.Request{browser.FetchFile{Path: index}}, m.Window.TakeRequests())
	require.True(t, m.Course.IsLoading())
	require.NoError(t, m.Update(app.FileFetched{Path: index, Error: "the server answered 404"}))
	require.Equal(t, "the server answered 404", m.Course.Error)
	pagetest.Act(t, m, action.ListScripts, "")
	require.Len(t, m.Window.TakeRequests(), 1)
	require.NoError(t, m.Update(app.FileFetched{Path: index, Content: []byte("<html>")}))
	require.NotEmpty(t, m.Course.Error)

	pagetest.Act(t, m, action.ListScripts, "") // requests the list again
	require.Len(t, m.Window.TakeRequests(), 1)
	require.NoError(t, m.Update(app.FileFetched{Path: index, Content: []byte(`[{"name":"campaign","file":"scripts/campaign.txt","title":"An election","about":"Three nodes."},{"name":"x","file":"scripts/../x"}]`)}))
	require.Len(t, m.Course.Scripts, 2)
	pagetest.Act(t, m, action.ListScripts, "")
	require.Empty(t, m.Window.TakeRequests(), "the list is already loaded")
	require.Error(t, m.Update(app.Act{ID: action.OpenScript, Arg: "other.txt"}))
	require.Error(t, m.Update(app.Act{ID: action.OpenScript, Arg: "scripts/../x"}))
	pagetest.Act(t, m, action.OpenScript, "scripts/campaign.txt")
	fetch := browser.FetchFile{Path: "scripts/campaign.txt", Name: "campaign"}
	require.Equal(t, []browser.Request{fetch}, m.Window.TakeRequests())
	require.Nil(t, m.Dialogs.Current)
	require.ErrorContains(t, m.Update(app.FileFetched{Path: fetch.Path, Name: fetch.Name, Error: "offline"}), "campaign could not be loaded: offline")
	require.False(t, m.Lessons.IsOpen())
	require.NoError(t, m.Update(app.FileFetched{Path: fetch.Path, Name: fetch.Name, Content: []byte("log-level none\n----\nok\n\nadd-nodes 3 voters=(1,2,3) index=2\n")}))
	require.Equal(t, "campaign", m.Lessons.Player().Title())
	require.Equal(t, "Three nodes.", m.Lessons.Player().Description)
	compared := func(same, stated int) {
		s, n := m.Lessons.Player().CountMatches()
		require.Equal(t, []int{same, stated}, []int{s, n})
	}
	compared(1, 1)
	out, _ := m.Lessons.Player().Output(0)
	require.True(t, out.Stated)
	require.Equal(t, panels.TabScript, m.Panels.Tab)
}
