package dispatch_test

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/dispatch"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/apptest"
)

// table returns a dispatcher with a few actions, and the arguments with which Next has run.
func table(t *testing.T) (*apptest.Page, *dispatch.Model, *[]string) {
	page, calls := apptest.New(t), new([]string)
	m := dispatch.New(page.Session, page.Dialogs, page.Appearance)
	m.Register(m.Actions()...)
	m.Register(
		action.Action{ID: action.Next, Label: "Next", Key: "n", Repeatable: true, Do: func(arg string) error { *calls = append(*calls, arg); return nil }},
		action.Action{ID: action.Back, Label: "Back", Help: "The opposite of next", Key: "b", Do: action.Simple(func() {})},
		action.Action{ID: action.Heal, Label: "Heal next", Enabled: func() bool { return false }, Do: func(string) error { return errors.New("it ran") }},
		action.Action{ID: action.Crash, Fields: []action.Field{{Name: "node", Required: true}}, Commands: action.Command("crash")},
	)
	return page, &m, calls
}

func TestOnlyPossibleActionsRun(t *testing.T) {
	t.Parallel()
	page, m, calls := table(t)
	require.NoError(t, m.Run(action.Invocation{ID: action.Heal}))
	require.ErrorContains(t, m.Run(action.Invocation{ID: "nonsense"}), "unknown action")
	page.Appearance.BlackScreen = true
	require.NoError(t, m.Run(action.Invocation{ID: action.Next, Arg: "unseen"}))
	require.False(t, page.Appearance.BlackScreen)
	require.NoError(t, m.Run(action.Invocation{ID: action.Next, Arg: "7"}))
	require.NoError(t, m.Run(action.Invocation{ID: action.Back}))
	require.NoError(t, m.Run(action.Invocation{ID: action.Repeat}))
	require.Equal(t, []string{"7", "7"}, *calls)
}

func TestAFormAsksForMissingValues(t *testing.T) {
	t.Parallel()
	page, m, _ := table(t)
	require.NoError(t, m.Run(action.Invocation{ID: action.Crash}))
	require.True(t, page.Dialogs.Shows(dialog.Form))
	require.False(t, m.Handles("n"), "keys belong to the form")
	page.Dialogs.Input("node", "2")
	require.NoError(t, m.Submit())
	require.False(t, page.Dialogs.IsOpen())
	require.False(t, page.Session.Frame.Nodes[1].Up)
}

// strictMode takes the key n for itself, and refuses commands.
type strictMode struct{ session.FreePlay }

func (strictMode) Key(key string) (action.Invocation, bool) {
	return action.Invocation{ID: action.Back}, key == "n"
}

func (strictMode) Intercept(a *action.Action, _ string) (bool, error) {
	if a.Commands != nil {
		return true, errors.New("not in this mode")
	}
	return false, nil
}

func TestTheModeComesFirst(t *testing.T) {
	t.Parallel()
	page, m, calls := table(t)
	page.Session.SetMode(&strictMode{})
	require.Equal(t, action.Back, m.ActionFor("n").ID)
	require.NoError(t, m.Press("n"))
	require.Empty(t, *calls)
	require.EqualError(t, m.Run(action.Invocation{ID: action.Crash, Arg: "1"}), "not in this mode")
}

func TestThePalettePrefersCommandsAndNames(t *testing.T) {
	t.Parallel()
	page, m, _ := table(t)
	page.Dialogs.Open(dialog.Palette)
	page.Dialogs.Input(dialog.QueryField, "NEXT")
	var ids []action.ID
	for _, match := range m.Matches() {
		ids = append(ids, match.Action.ID)
	}
	require.Equal(t, []action.ID{action.Next, action.Back}, ids)
	for range 3 {
		require.NoError(t, m.Press("ArrowDown"))
	}
	require.Equal(t, 1, page.Dialogs.Current.Cursor)

	page.Dialogs.Input(dialog.QueryField, "crash 3")
	require.NoError(t, m.Submit())
	require.False(t, page.Session.Frame.Nodes[2].Up)
}

func TestThePalettesCursorStaysOnAMatch(t *testing.T) {
	t.Parallel()
	page, m, _ := table(t)
	picked := 0
	for range 20 {
		m.Register(action.Action{ID: action.Faster, Label: "Faster", Do: action.Simple(func() { picked++ })})
	}
	require.NoError(t, m.Submit(), "no dialog is open")
	require.ErrorIs(t, m.Run(action.Invocation{ID: action.PickMatch, Arg: "0"}), action.ErrGone)
	page.Dialogs.Open(dialog.Palette)
	require.Len(t, m.Matches(), 20)
	require.False(t, m.Handles("n"))
	for i, key := range []string{"ArrowUp", "ArrowDown", "ArrowDown", "ArrowUp"} {
		require.NoError(t, m.Press(key))
		require.Equal(t, []int{0, 1, 2, 1}[i], page.Dialogs.Current.Cursor)
	}
	for _, index := range []string{"-1", "20"} {
		require.ErrorIs(t, m.Run(action.Invocation{ID: action.PickMatch, Arg: index}), action.ErrGone)
	}
	require.NoError(t, m.Run(action.Invocation{ID: action.PickMatch, Arg: "0"}))
	require.Equal(t, 1, picked)
	require.False(t, page.Dialogs.IsOpen())

	page.Dialogs.Open(dialog.Help)
	require.False(t, m.Handles("ArrowDown"), "the browser scrolls other dialogs")
}

func TestKeysWithAndWithoutShift(t *testing.T) {
	t.Parallel()
	page, m, _ := table(t)
	m.Register(page.Panels.Actions()...)
	m.Register(action.Action{ID: action.Play, Key: " ", AltKey: "Shift+P", Do: action.Simple(func() {})})
	for key, want := range map[string]action.ID{
		"1": action.SelectNode, "9": action.SelectNode, "Shift+9": action.SelectNode, "0": "", ":": "", "10": "", "": "",
		"n": action.Next, "Shift+n": "", " ": action.Play, "Shift+ ": "", "Shift+P": action.Play, "PageDown": "", "PageUp": "", "Blank": "",
	} {
		require.Equal(t, want, m.ActionFor(key).ID, "%q", key)
	}
}
