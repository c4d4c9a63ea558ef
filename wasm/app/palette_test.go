package app_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/dispatch"
)

func typed(t require.TestingT, m *app.Model, text string) {
	require.NoError(t, m.Update(app.Input{Field: dialog.QueryField, Text: text}))
}

func TestPaletteFindsEveryActionByItsLabel(t *testing.T) {
	t.Parallel()
	for _, row := range moments {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m := row.arrange(t)
			press(t, m, action.OpenPalette)
			for _, a := range m.Dispatcher.All() {
				typed(t, m, a.Label)
				found := slices.ContainsFunc(m.Dispatcher.Matches(), func(o dispatch.Match) bool { return o.Action.ID == a.ID })
				require.Equal(t, a.Label != "" && a.Enabled(), found, a.ID)
			}
		})
	}
}

func TestPaletteFindsByWordsInAnyOrderAndCase(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	press(t, m, action.OpenPalette)
	require.NotEmpty(t, m.Dispatcher.Matches(), "there are offers before the user types")
	typed(t, m, "TIMERS align")
	require.Equal(t, action.AlignTimers, m.Dispatcher.Matches()[0].Action.ID)
	typed(t, m, "split vote")
	require.Equal(t, action.AlignTimers, m.Dispatcher.Matches()[0].Action.ID, "the search includes the help")
	typed(t, m, "qqq")
	require.Empty(t, m.Dispatcher.Matches())
}

func TestPaletteDoesWhatIsAtItsCursor(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	press(t, m, action.OpenPalette)
	typed(t, m, "contrast")
	require.NoError(t, m.Update(app.Submit{}))
	require.Nil(t, m.Dialogs.Current)
	require.True(t, m.Appearance.HighContrast)

	press(t, m, action.OpenPalette)
	typed(t, m, "new cluster")
	require.Len(t, m.Dispatcher.Matches(), 3)
	for _, step := range []struct {
		key  string
		want int
	}{{"ArrowUp", 0}, {"ArrowDown", 1}, {"Ctrl+k", 1}, {"ArrowDown", 2}, {"ArrowDown", 2}, {"ArrowUp", 1}} {
		require.NoError(t, m.Update(app.Key{Key: step.key}))
		require.Equal(t, step.want, m.Dialogs.Current.Cursor, step.key)
	}
	require.NoError(t, m.Update(app.Submit{}))
	require.Len(t, m.Session.Frame.Nodes, 5, "the second offer")

	press(t, m, action.OpenPalette)
	typed(t, m, "new cluster")
	click(t, m, action.PickMatch, "0")
	require.Len(t, m.Session.Frame.Nodes, 3, "the clicked offer")
	require.Error(t, m.Update(app.Act{ID: action.PickMatch, Arg: "0"}), "the palette is closed")

	press(t, m, action.OpenPalette)
	typed(t, m, "clock speed")
	require.NoError(t, m.Update(app.Submit{}))
	require.Equal(t, dialog.Form, m.Dialogs.Current.Kind, "a form replaces the palette")
	require.Equal(t, action.SetClockSpeed, m.Dialogs.Current.Action.ID)
}

func TestPaletteRunsCommands(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	press(t, m, action.OpenPalette)
	typed(t, m, "  crash 2 ")
	require.Equal(t, "crash 2", m.Dispatcher.Matches()[0].Command.String())
	require.NoError(t, m.Update(app.Submit{}))
	require.Equal(t, "crash 2", lastLine(m))
	require.Nil(t, m.Dialogs.Current)

	for _, row := range []struct{ text, want string }{
		{"crash 2", "S2"},
		{"crash 9", "S9"},
		{"camapign 1", `unknown verb "camapign" (did you mean campaign?)`},
		{"campaign x", `node "x"`},
	} {
		press(t, m, action.OpenPalette)
		typed(t, m, row.text)
		before := seen(m)
		require.ErrorContains(t, m.Update(app.Submit{}), row.want)
		require.Contains(t, m.Dialogs.Current.Error, row.want)
		after := seen(m)
		after.Dialog.Error = ""
		require.Equal(t, before, after)
		press(t, m, action.CloseDialog)
	}
}
