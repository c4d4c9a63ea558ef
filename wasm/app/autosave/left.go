package autosave

import (
	"maps"
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/notice"
)

// leftRun is work that the storage refused when the user left it. It waits in the page until there is room, or until the
// user opens it again.
//
// It waits under a new ID. The storage may hold an older version under the old one, and any tab can go on with that
// version, so neither may replace the other.
type leftRun struct {
	Entry

	summary  Summary
	isOwnRun bool
	isInFile bool // the user has saved it as a file
}

const leftWarning say.Text = "The run that you have just left couldn’t be saved in this browser."

// LeftRuns returns the runs that wait for room in the storage, newest first.
func (m *Model) LeftRuns() (list []Summary) {
	for _, l := range slices.Backward(m.left) {
		list = append(list, l.summary)
	}
	return list
}

// LatestID returns the ID of the version in which the user left a run. It differs from id if the storage refused that
// version, unless the user has opened the older one since.
func (m *Model) LatestID(id string) string {
	for m.successors[id] != "" {
		id = m.successors[id]
	}
	return id
}

// OrLeftRun returns the waiting run with e's ID, or e if there is none. The browser can only fetch what is stored.
func (m *Model) OrLeftRun(e Entry) Entry {
	if i := m.leftIndex(e.ID); i >= 0 {
		return m.left[i].Entry
	}
	return e
}

// RetryLeftRuns writes the waiting runs again. While Saved runs is open, they would take the room that Undo needs.
func (m *Model) RetryLeftRuns() {
	if m.dialogs.Shows(dialog.SavedRuns) {
		return
	}
	for _, l := range m.left {
		m.window.Send(browser.StoreRun{ID: l.ID, Value: l.Value})
	}
}

func (m *Model) leftIndex(id string) int {
	return slices.IndexFunc(m.left, func(l leftRun) bool { return l.ID == id })
}

func (m *Model) closingLosesLeftRun() bool {
	return slices.ContainsFunc(m.left, func(l leftRun) bool { return !l.isInFile })
}

// onLeftRunStored handles the result of writing a run that the user has left.
func (m *Model) onLeftRunStored(e Entry, problem Problem) {
	if problem == ProblemNone {
		m.stopWaiting(e.ID)
		return
	}
	if m.leftIndex(e.ID) < 0 {
		record, err := e.Read()
		if err != nil || !record.IsWork() {
			return
		}
		m.startWaiting(e, record)
	}
	if !m.warnedOfLeft && m.closingLosesLeftRun() {
		m.warnedOfLeft = true
		m.notices.Warn(leftWarning,
			notice.NewButton("Save as a file", action.SaveRefusedRun, ""), notice.NewButton("Saved runs", action.ListSavedRuns, ""))
	}
}

func (m *Model) startWaiting(e Entry, record Record) {
	m.stopWaiting(m.successors[e.ID]) // Leaving a run can write it twice.
	l := leftRun{ID: m.newID(), Value: e.Value, summary: record.Summary(), isOwnRun: record.isOwnRun()}
	l.summary.ID, l.summary.Bytes, l.summary.IsWaiting = l.ID, len(l.Value), true
	m.left, m.warnedOfLeft = append(m.left, l), false
	m.setSuccessor(e.ID, l.ID)
}

// stopWaiting forgets a waiting run, because it is stored, or the page has it in another place.
func (m *Model) stopWaiting(id string) {
	i := m.leftIndex(id)
	if i < 0 {
		return
	}
	m.left = slices.Concat(m.left[:i], m.left[i+1:])
	if m.closingLosesLeftRun() || m.notices.Warning.Text != leftWarning {
		return
	}
	m.notices.Warning = notice.Notice{}
	if m.problem == ProblemFull {
		m.warning = "" // The warning that has just ended may have replaced the current run's.
	}
}

// setSuccessor changes a copy of the map, because a rollback restores the original.
func (m *Model) setSuccessor(id, successor string) {
	changed := map[string]string{}
	maps.Copy(changed, m.successors)
	changed[id] = successor
	m.successors = changed
}

// saveRefused downloads the saved run with an ID, or else the waiting runs that aren't in a file yet.
func (m *Model) saveRefused(id string) error {
	var values []string
	if id == "" {
		m.left = slices.Clone(m.left)
		for i, l := range m.left {
			if !l.isInFile {
				values, m.left[i].isInFile = append(values, l.Value), true
			}
		}
	} else if value := m.window.Read(KeyPrefix + id); value != "" {
		values = []string{value}
	}
	if len(values) == 0 {
		return action.ErrGone
	}
	for _, value := range values {
		record, _ := Entry{Value: value}.Read() // A record of an unknown version may still hold a run.
		m.window.Send(record.file())
	}
	return nil
}
