package dispatch_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/dispatch"
	"glassraft/wasm/internal/pagetest"
)

func TestPaletteFindsEveryActionByItsLabel(t *testing.T) {
	t.Parallel()
	for _, row := range suite.Sample(pagetest.Moments, 4) {
		t.Run(row.Name, func(t *testing.T) {
			t.Parallel()
			m := row.Arrange(t)
			pagetest.Press(t, m, action.OpenPalette)
			for _, a := range m.Dispatcher.All() {
				pagetest.TypeQuery(t, m, a.Label)
				found := slices.ContainsFunc(m.Dispatcher.Matches(), func(o dispatch.Match) bool { return o.Action.ID == a.ID })
				require.Equal(t, a.Label != "" && a.Enabled(), found, a.ID)
			}
		})
	}
}

func TestPaletteFindsByWordsInAnyOrderAndCase(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Press(t, m, action.OpenPalette)
	require.NotEmpty(t, m.Dispatcher.Matches(), "there are offers before the user types")
	pagetest.TypeQuery(t, m, "TIMERS align")
	require.Equal(t, action.AlignTimers, m.Dispatcher.Matches()[0].Action.ID)
	pagetest.TypeQuery(t, m, "followers together")
	require.Equal(t, action.AlignTimers, m.Dispatcher.Matches()[0].Action.ID, "the search includes the help")
	pagetest.TypeQuery(t, m, "qqq")
	require.Empty(t, m.Dispatcher.Matches())
}

func TestPalettePutsTheLikeliestActionFirst(t *testing.T) {
	t.Parallel()
	m := pagetest.Leading(t)
	pagetest.Press(t, m, action.OpenPalette)
	for query, want := range map[string]action.ID{
		"new cluster": action.NewCluster, "New  clu": action.NewCluster, "take a snapshot": action.Snapshot, "compact": action.Snapshot,
	} {
		pagetest.TypeQuery(t, m, query)
		require.NotEmpty(t, m.Dispatcher.Matches(), query)
		require.Equal(t, want, m.Dispatcher.Matches()[0].Action.ID, query)
	}
}

func TestPaletteDoesWhatIsAtItsCursor(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Press(t, m, action.OpenPalette)
	pagetest.TypeQuery(t, m, "contrast")
	require.NoError(t, m.Update(app.Submit{}))
	require.Nil(t, m.Dialogs.Current)
	require.True(t, m.Appearance.HighContrast)

	pagetest.Press(t, m, action.OpenPalette)
	pagetest.TypeQuery(t, m, "new cluster: from")
	require.Len(t, m.Dispatcher.Matches(), 2)
	for _, step := range []struct {
		key  string
		want int
	}{{"ArrowUp", 0}, {"ArrowDown", 1}, {"Ctrl+k", 1}, {"ArrowDown", 1}, {"ArrowUp", 0}, {"ArrowDown", 1}} {
		require.NoError(t, m.Update(app.Key{Key: step.key}))
		require.Equal(t, step.want, m.Dialogs.Current.Cursor, step.key)
	}
	require.NoError(t, m.Update(app.Submit{}))
	require.Len(t, m.Setup.Question.Logs, 5, "the second offer")

	pagetest.Press(t, m, action.OpenPalette)
	pagetest.TypeQuery(t, m, "figure 7")
	pagetest.Click(t, m, action.PickMatch, "0")
	require.Len(t, m.Setup.Question.Logs, 7, "the clicked offer")
	require.Error(t, m.Update(app.Act{ID: action.PickMatch, Arg: "0"}), "the palette is closed")

	pagetest.Press(t, m, action.OpenPalette)
	pagetest.TypeQuery(t, m, "clock speed")
	require.NoError(t, m.Update(app.Submit{}))
	require.Equal(t, dialog.Form, m.Dialogs.Current.Kind, "a form replaces the palette")
	require.Equal(t, action.SetClockSpeed, m.Dialogs.Current.Action.ID)
}

func TestPaletteRunsCommands(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Press(t, m, action.OpenPalette)
	pagetest.TypeQuery(t, m, "  crash 2 ")
	require.Equal(t, "crash 2", m.Dispatcher.Matches()[0].Command.String())
	require.NoError(t, m.Update(app.Submit{}))
	require.Equal(t, "crash 2", pagetest.LastLine(m))
	require.Nil(t, m.Dialogs.Current)

	for _, row := range []struct{ text, want string }{
		{"crash 2", "S2"},
		{"crash 9", "S9"},
		{"camapign 1", `unknown command "camapign" (did you mean campaign?)`},
		{"campaign x", `expected a node such as 1 or S1, but found "x"`},
	} {
		pagetest.Press(t, m, action.OpenPalette)
		pagetest.TypeQuery(t, m, row.text)
		before := pagetest.Seen(m)
		require.ErrorContains(t, m.Update(app.Submit{}), row.want)
		require.Contains(t, m.Dialogs.Current.Error, row.want)
		after := pagetest.Seen(m)
		after.Dialog.Error = ""
		require.Equal(t, before, after)
		pagetest.Press(t, m, action.CloseDialog)
	}
}

func TestPaletteOpensWithAGroupFirst(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	for group, want := range map[string]action.ID{"Export": action.SaveScript, "For teachers": action.NewLesson} {
		pagetest.Click(t, m, action.OpenPalette, group)
		require.Equal(t, want, m.Dispatcher.Matches()[0].Action.ID)
	}
}
