package app

import (
	"errors"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/app/transaction"
)

// Atomically runs do completely or not at all, so that a refused action changes nothing, and a bug in Glassraft costs the
// user only the action that caused it. After an error it restores the model, unless transaction.NoRollback has marked the
// error. It does the same after a panic, which it returns as a *transaction.Panic, and the page says that something went wrong.
func (m *Model) Atomically(do func() error) (err error) {
	saved, restoreMode := *m, m.Session.Mode().Snapshot()
	rollBack := func() {
		saved.Autosave.RolledBack(&m.Autosave)
		*m = saved
		restoreMode()
	}
	defer func() {
		if p := transaction.Recovered(recover()); p != nil {
			if m.Editor.Open {
				saved.Editor = m.Editor // Keep the text that the user sees.
			}
			rollBack()
			m.showPanic()
			err = p
		}
	}()
	var reported error
	err = m.Session.History().Try(func() (err error) {
		err, reported = transaction.Split(do())
		return err
	})
	if err != nil {
		rollBack()
		return err
	}
	return reported
}

// showPanic tells the user about a bug in Glassraft.
func (m *Model) showPanic() {
	const text = "Something went wrong inside Glassraft, but your run and your script are safe."
	m.revision++
	m.Dialogs.Menu = ""
	m.Notices.Show(text, notice.NewButton("Save the run as a file", action.SaveRun, ""))
	if m.Dialogs.IsOpen() { // The dialog covers the banner.
		m.Dialogs.ShowError(errors.New(text))
	}
}
