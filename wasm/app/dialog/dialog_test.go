package dialog_test

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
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
	m.Menu = "Cluster"
	m.OpenForm(form, "")
	require.Empty(t, m.Menu)
	require.Equal(t, "read 1 x", m.Current.Preview())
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
