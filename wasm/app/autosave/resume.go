package autosave

import "glassraft/wasm/app/browser"

// Lock says whether this tab may write a saved run.
type Lock uint8

const (
	LockUnknown Lock = iota // the browser has not been asked yet
	LockHeld
	LockRefused // the run is open in another tab
)

// Resume continues a saved run, whose value is record. With its lock, the run keeps its ID. Without, it becomes a copy, which is
// kept only if the user adds an event. If the lock is unknown, Resume asks for it, and a write before the answer also makes a new run.
func (m *Model) Resume(e Entry, record Record, lock Lock) {
	m.title, m.untouched, m.unattended = record.Title, record.Untouched, m.State()
	if lock == LockRefused {
		m.MarkExample()
		m.saved = State{}
		m.Save()
		return
	}
	m.id, m.saved, m.savedKind = e.ID, m.State(), record.summary().kind()
	m.saved.faults = record.Faults
	if lock == LockHeld {
		m.keepLock()
		return
	}
	m.claimed = e.Value
	m.window.Send(browser.ClaimRun{ID: e.ID})
}

// Reclaim asks again for a lock that the page has given up. left is the run as it was stored at that time.
func (m *Model) Reclaim(left Entry) {
	if left.ID == m.id {
		m.locked, m.claimed = false, left.Value
		m.window.Send(browser.ClaimRun{ID: m.id})
	}
}

func (m *Model) keepLock() {
	m.locked, m.claimed = true, ""
	m.window.Send(browser.LockRun{ID: m.id})
}

// Claim is the outcome of asking for the lock of a resumed run.
type Claim uint8

const (
	ClaimSettled Claim = iota // the run is this tab's, or the tab has gone on to another run
	ClaimCopied               // the run is another tab's, so this tab continues with a copy
	ClaimStale                // the run is free, but has changed since it was read; the caller must reopen it
)

// OnClaimed handles the answer to the request of Resume. e is the run as it is stored now.
func (m *Model) OnClaimed(e Entry, locked bool) Claim {
	switch {
	case m.claimed == "" || e.ID != m.id:
		return ClaimSettled
	case locked && e.Value == m.claimed:
		m.keepLock()
		return ClaimSettled
	case locked && e.Value == "": // Another tab has deleted it.
		m.keepLock()
		m.saved = State{}
		return ClaimSettled
	case locked && m.saved == m.State():
		return ClaimStale
	}
	m.takeNewID()
	m.Save()
	return ClaimCopied
}
