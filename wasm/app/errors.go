package app

import (
	"errors"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/command"
	"glassraft/wasm/app/link"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/app/transaction"
	"glassraft/wasm/mode/lesson/editor"
)

// showError passes the error that a message caused to the part that shows it.
func (m *Model) showError(msg Msg, err error) {
	_, panicked := errors.AsType[*transaction.Panic](err)
	argErr, _ := errors.AsType[core.ArgumentError](err)
	switch {
	case panicked, errors.Is(err, link.ErrBroken):
		return // A notice already shows this error.
	case m.Dialogs.IsOpen() && submitsDialog(msg):
		m.Dialogs.ShowError(err)
		return
	case argErr.Argument == command.RequestField:
		m.Commands.ShowRequestError(err)
	case argErr.Argument == editor.Field:
		m.Editor.ShowError(argErr.Err)
	}
	m.Notices.Fail(err)
}

// submitsDialog reports whether a message submits the open dialog.
func submitsDialog(msg Msg) bool {
	act, _ := msg.(Act)
	_, is := msg.(Submit)
	return is || act.ID == action.PickMatch || act.ID == action.Find
}

// showPanic tells the user about a bug in Glassraft.
func (m *Model) showPanic() {
	const text say.Text = "Something went wrong inside Glassraft, but your run and your script are safe."
	m.revision++
	m.Dialogs.CloseMenu()
	m.Notices.Pin(text, notice.NewButton("Save the run as a file", action.SaveRun, ""))
	if m.Dialogs.IsOpen() { // The dialog covers the notice.
		m.Dialogs.ShowMessage(text)
	}
}
