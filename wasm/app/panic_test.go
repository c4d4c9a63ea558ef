package app_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/app/transaction"
	"glassraft/wasm/internal/pagetest"
)

// survive requires that do panics and that the page reports the fault.
func survive(t *testing.T, m *app.Model, do func() error) {
	t.Helper()
	m.Notices.Current = notice.Notice{}
	requireFault(t, m, m.Atomically(do))
}

func requireFault(t *testing.T, m *app.Model, err error) {
	t.Helper()
	var fault *transaction.Panic
	require.ErrorAs(t, err, &fault)
	require.Equal(t, "a fault", fault.Cause)
	require.Contains(t, fault.Stack, "panic_test.go")
	require.Equal(t, "Something went wrong inside Glassraft, but your run and your script are safe.", m.Notices.Current.Text)
}

// A panic undoes the action, wherever it happens, and the next action works.
func TestModelSurvivesAPanic(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Until(t, m, pagetest.HasLeader)
	require.NoError(t, m.Back(2))
	type seen struct {
		trace        string
		event, total int
		sentence     string
	}
	look := func() seen {
		return seen{m.Trace(), m.Session.Frame.Event, m.Session.Total(), m.Session.Explanation.Sentence}
	}
	was, revision := look(), m.Revision()
	for name, do := range map[string]func(){
		"at once":           func() {},
		"after a branch":    func() { require.NoError(t, m.Do("crash 1")); require.NoError(t, m.Do("crash 2")) },
		"after going back":  func() { require.NoError(t, m.Back(3)) },
		"after another run": func() { require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 1 voters=(1)\n")) },
		"while it tries":    func() { require.NoError(t, m.Update(app.Act{ID: action.Crash, Arg: "1"})) },
	} {
		survive(t, m, func() error { do(); panic("a fault") })
		require.Equal(t, was, look(), name)
		require.Greater(t, m.Revision(), revision, name)
		revision = m.Revision()
	}
	require.NoError(t, m.Forward(1))
	require.Equal(t, was.event+1, m.Session.Frame.Event)
	require.NoError(t, m.Do("crash 1"))
	require.False(t, m.Session.Frame.Nodes[0].Up)
}

// An open dialog shows the message itself, and keeps what the user has typed.
func TestFaultOfADialog(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	broken := action.Field{Name: "x", Kind: action.SelectField, Options: func() []action.Option { panic("a fault") }}
	m.Dialogs.Current = &dialog.Dialog{Action: action.Action{ID: "x", Fields: []action.Field{broken}}, Values: action.Values{"x": "typed"}}
	requireFault(t, m, m.Update(app.Submit{}))
	require.Equal(t, m.Notices.Current.Text, m.Dialogs.Current.Error)
	require.Equal(t, "typed", m.Dialogs.Current.Values["x"])
	require.NoError(t, m.Update(app.Act{ID: action.CloseDialog}))
	require.Nil(t, m.Dialogs.Current)
}

// A script continues with the command before the fault.
func TestScriptSurvivesAPanic(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	text := []byte("glassraft 1\n" + pagetest.Three + "campaign 1\nstabilize\npropose 1 set x 5\nstabilize\nexpect every.value(x) = 5\n")
	require.NoError(t, m.Update(app.FileOpened{Name: "x.txt", Content: text}))
	pagetest.Press(t, m, action.ScriptNext)
	pagetest.Press(t, m, action.ScriptNext)
	p := m.Lessons.Player()
	at, done, trace := p.Cursor(), p.CommandsRun(), m.Trace()
	survive(t, m, func() error {
		pagetest.Press(t, m, action.ScriptNext)
		pagetest.Press(t, m, action.ScriptNext)
		panic("a fault")
	})
	require.Equal(t, trace, m.Trace())
	require.Equal(t, at, p.Cursor())
	require.Equal(t, done, p.CommandsRun())
	pagetest.Press(t, m, action.ScriptRunToEnd)
	require.Equal(t, p.Len(), p.Cursor())
	require.Empty(t, p.DifferingLines())
	require.False(t, p.LeftScript())
}

// The editor keeps the text that the user sees, even if the model could not process it.
func TestEditorSurvivesAPanic(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Press(t, m, action.NewScript)
	survive(t, m, func() error {
		require.NoError(t, m.Update(app.EditorInput{Text: "glassraft 1\ncam", Caret: 15}))
		panic("a fault")
	})
	require.Equal(t, "glassraft 1\ncam", m.Editor.Text)
	require.NoError(t, m.Update(app.EditorInput{Text: "glassraft 1\ncampa", Caret: 17}))
	pagetest.Click(t, m, action.CompleteWord, "campaign")
	require.Equal(t, "glassraft 1\ncampaign ", m.Editor.Text)
}
