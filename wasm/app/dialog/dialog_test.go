package dialog_test

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/internal/apptest"
)

var form = action.Action{
	Fields: []action.Field{
		{Name: "key", Default: action.Fixed("x"), Required: true},
		{Name: "node", Default: action.Fixed("1"), CatchAll: true},
	},
	Commands: action.Command("read"),
}

func TestAFormOpensWithItsExampleSelected(t *testing.T) {
	t.Parallel()
	var window browser.Window
	m := dialog.New(&window)
	m.Menu = action.BarMenu
	m.OpenForm(form, "")
	require.Empty(t, m.Menu)
	require.Equal(t, "x", m.Current.Values["key"])
	require.Equal(t, []browser.Request{browser.SelectText{TestID: "field.key"}}, window.TakeRequests())
}

func TestAnErrorStaysAtItsFieldUntilThatChanges(t *testing.T) {
	t.Parallel()
	m := dialog.New(&browser.Window{})
	m.OpenForm(form, "")
	m.Input("key", " ")
	m.ShowError(m.Current.Validate())
	require.Equal(t, "key", m.Current.Field)
	m.Input("node", "2")
	require.Contains(t, m.Current.Error, "cannot be empty")
	m.Input("key", "y")
	require.Empty(t, m.Current.Error)
	require.NoError(t, m.Current.Validate())

	m.ShowError(action.FieldError("other", "wrong"))
	require.Equal(t, "node", m.Current.Field, "the field that catches all")
	m.ShowError(errors.New("wrong"))
	require.Empty(t, m.Current.Field)
}

// A rollback restores the pointer, so the dialog behind it must never change.
func TestChangesReplaceTheDialog(t *testing.T) {
	t.Parallel()
	m := dialog.New(&browser.Window{})
	m.Open(dialog.Palette)
	before := m.Current
	m.Input(dialog.QueryField, "crash")
	m.SetCursor(2)
	m.ShowError(errors.New("wrong"))
	require.Equal(t, &dialog.Dialog{Kind: dialog.Palette, Values: action.Values{}}, before)
}

func TestTypingClearsAGeneralErrorAndResetsTheCursor(t *testing.T) {
	t.Parallel()
	m := dialog.New(&browser.Window{})
	m.OpenForm(form, "y")
	m.ShowError(action.FieldError("key", "wrong"))
	m.ShowMessage("broken")
	require.Equal(t, [2]string{"broken", ""}, [2]string{m.Current.Error, m.Current.Field})
	m.SetCursor(2)
	m.Input("node", "x")
	require.Empty(t, m.Current.Error)
	require.Zero(t, m.Current.Cursor)
}

func TestOnlyATextFieldIsSelected(t *testing.T) {
	t.Parallel()
	var window browser.Window
	m := dialog.New(&window)
	m.OpenForm(action.Action{Fields: []action.Field{{Name: "count", Kind: action.NumberField}}}, "")
	m.OpenForm(action.Action{Fields: []action.Field{{Name: "group", TestID: "groups"}}}, "")
	require.Equal(t, []browser.Request{browser.SelectText{TestID: "field.groups"}}, window.TakeRequests())
}

func TestADialogReplacesTheMenu(t *testing.T) {
	t.Parallel()
	for id, kind := range map[action.ID]dialog.Kind{action.OpenPalette: dialog.Palette, action.ShowSafety: dialog.Safety, action.ShowHelp: dialog.Help} {
		m := dialog.Model{Menu: "Run"}
		require.NoError(t, apptest.Action(t, m.Actions(), id).Do(""))
		require.Equal(t, dialog.Model{Current: &dialog.Dialog{Kind: kind, Values: action.Values{}}}, m, id)
	}
}
