package autosave

import (
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/notice"
)

// This file deals with work that the storage has refused: it warns, and holds on to a run that the user has left until
// there is room or the user has saved it as a file.

// ReloadLosesRun reports whether the storage has refused work, and the user hasn't saved that work as a file. Call Flush
// first.
func (m *Model) ReloadLosesRun() bool {
	return m.isUnsaved() && m.inFile != m.State() || len(m.left) > 0
}

// isUnsaved reports whether the current run is work, and the storage has refused it.
func (m *Model) isUnsaved() bool { return m.problem != ProblemNone && m.holdsWork() }

// WarnOfLostProgress warns once that course progress cannot be saved. It doesn't replace another warning.
func (m *Model) WarnOfLostProgress() {
	if !m.warnedOfProgress && m.notices.Warning.Text == "" {
		m.warnedOfProgress = true
		m.notices.Warn("This browser can’t save your progress. It will be gone when you close or reload the page.")
	}
}

// WarnIfUnsaved warns if the run is work and cannot be saved: once for each run that doesn't fit, and only once in all
// if the browser denies storage.
func (m *Model) WarnIfUnsaved() {
	if m.warning != "" || !m.isUnsaved() {
		return
	}
	buttons := []notice.Button{notice.NewButton("Save as a file", action.SaveRun, "")}
	m.warning = "This browser doesn't let the page save anything. Save this run as a file if you want it back later."
	if m.problem == ProblemFull {
		m.warning = "This run isn’t saved, because the browser’s storage is full. Save it as a file, or delete something in Saved runs."
		buttons = append(buttons, notice.NewButton("Saved runs", action.ListSavedRuns, ""))
	}
	m.notices.Warn(m.warning, buttons...)
}

// onLeftRunStored handles the result of writing a run that the user has left.
func (m *Model) onLeftRunStored(e Entry, problem Problem) {
	wasWaiting := slices.ContainsFunc(m.left, func(l Entry) bool { return l.ID == e.ID })
	m.left = slices.DeleteFunc(slices.Clone(m.left), func(l Entry) bool { return l.ID == e.ID })
	if problem == ProblemNone {
		if wasWaiting && len(m.left) == 0 && m.notices.Warning.Text == leftWarning {
			m.notices.Warning = notice.Notice{}
		}
		return
	}
	if record, err := e.Read(); err == nil && record.IsWork() && !record.IsEarlier { // An earlier release's run is still stored.
		m.left = append(m.left, e)
		m.notices.Warn(leftWarning, notice.NewButton("Save as a file", action.SaveRefusedRun, ""))
	}
}

const leftWarning say.Text = "The run that you have just left couldn’t be saved in this browser."

// retryLeft writes the refused runs that the user has left again.
func (m *Model) retryLeft() {
	for _, e := range m.left {
		m.window.Send(browser.StoreRun{ID: e.ID, Value: e.Value})
	}
}

// saveRefused downloads the saved run with an ID, or else the refused runs that the user has left.
func (m *Model) saveRefused(id string) error {
	entries := []Entry{{Value: m.window.Read(KeyPrefix + id)}}
	if id == "" {
		entries, m.left = m.left, nil
	}
	if len(entries) == 0 || entries[0].Value == "" {
		return action.ErrGone
	}
	for _, e := range entries {
		record, _ := e.Read() // A record of an unknown version may still hold a run.
		m.window.Send(record.file())
	}
	return nil
}
