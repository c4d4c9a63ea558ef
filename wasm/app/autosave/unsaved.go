package autosave

import (
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/notice"
)

// This file deals with work that the storage has refused: it warns, and says how much room is missing.

// ReloadLosesRun reports whether the storage has refused work, and the user hasn't saved that work as a file. Call Flush
// first.
func (m *Model) ReloadLosesRun() bool {
	return m.isUnsaved() && m.inFile != m.State() || m.closingLosesLeftRun()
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

// WarnIfUnsaved warns if the run is work and cannot be saved: once for each run that doesn't fit, and again when it
// has changed since it was saved as a file. If the browser denies storage, it warns only once in all.
func (m *Model) WarnIfUnsaved() {
	if m.warning != "" || !m.isUnsaved() || m.inFile == m.State() {
		return
	}
	buttons := []notice.Button{notice.NewButton("Save as a file", action.SaveRun, OwnRun)}
	m.warning = "This browser doesn't let the page save anything. Save this run as a file if you want it back later."
	if m.problem == ProblemFull {
		m.warning = "This run isn’t saved, because the browser’s storage is full. Save it as a file, or delete something in Saved runs."
		buttons = append(buttons, notice.NewButton("Saved runs", action.ListSavedRuns, ""))
	}
	m.notices.Warn(m.warning, buttons...)
}

// endWarning withdraws the warning about the current run, because the run is safe for now.
func (m *Model) endWarning() {
	if m.warning != "" && m.notices.Warning.Text == m.warning {
		m.notices.Warning = notice.Notice{}
		m.warnedOfLeft = false // This warning may have replaced theirs.
	}
	m.warning = ""
}

// Shortage describes a full storage. It doesn't end while Saved runs is open, so that the rows there don't shift.
type Shortage struct {
	IsFull       bool // the storage has had no room for a run or a draft
	CurrentBytes int  // the most that the user has to delete for the current run to fit; 0 if it is stored
}

// Shortage returns what the storage has refused since Saved runs opened. Opening it repeats the refused writes.
func (m *Model) Shortage() Shortage { return m.shortage }

func (m *Model) recordShortage(refused Entry) {
	m.shortage.IsFull = true
	if m.isCurrent(refused.ID) && m.holdsWork() {
		m.shortage.CurrentBytes = max(len(refused.Value)-len(m.stored()), 1)
	}
}
