package navigation

import (
	"cmp"

	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/transaction"
	"glassraft/wasm/mode/challenge"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/mode/lesson/intro"
)

// Location is an entry in the browser's history.
type Location struct {
	Page     string `json:"page"`     // names a lesson, a challenge, the introduction or a view of the course page; "" is free play
	Fragment string `json:"fragment"` // the URL's fragment; "" on the home page, and for an ownPage that has no link
	Run      string `json:"run"`      // the ID of the run, which is not necessarily in the storage
}

// The URL fragments of the "Play" and "Read etcd logs" tabs.
const (
	PlayLink = "play"
	LogsLink = "logs"
)

// ownPage is the Location.Page of challenge results, and of lessons and challenges that are not in the course.
const ownPage = "own"

// Location returns where the user is.
func (m *Model) Location() Location {
	bookmark := m.session.RunMode().Bookmark()
	at := Location{Run: m.autosave.ID()}
	switch attempt := bookmark.Attempt; {
	case m.ShowsCourse():
		at.Page, at.Fragment = string(m.course.View), string(m.course.View)
	case m.intro.IsOpen():
		at.Page = intro.Link
	case course.IsLink(bookmark.Link):
		at.Page, at.Fragment = course.Link(course.ParseLink(bookmark.Link).Name, ""), bookmark.Link
	case attempt != nil && attempt.Name != "":
		at.Page, at.Fragment = course.ChallengeLink(attempt.Name), course.ChallengeLink(attempt.Name)
	case attempt != nil, bookmark.Steps > 0:
		at.Page = ownPage
		if !m.window.IsFrame { // An iframe keeps the link that it was given.
			at.Fragment = bookmark.StudentLink
		}
	default:
		at.Fragment = PlayLink
	}
	return at
}

// IsSamePage reports whether two locations belong in the same entry of the browser's history. Lessons and challenges
// that are not in the course are told apart by their links.
func (at Location) IsSamePage(other Location) bool {
	return at.Page == other.Page && (at.Page != ownPage || at.Fragment == other.Fragment)
}

// IsLoading reports whether the page is waiting for a list or a saved run, or for the user to retry a link. Meanwhile,
// the URL must keep showing the destination instead of the current Location.
func (m *Model) IsLoading() bool {
	awaitsRun := m.destination != nil || len(m.playCandidates) > 0
	awaitsList := m.course.PendingName() != "" || m.course.PendingChallenge() != ""
	awaitsReload := m.link.failedAt != nil && *m.link.failedAt == m.Location()
	return awaitsRun || awaitsList || awaitsReload
}

// link returns the fragment that opens the location without using its saved run, or "" if there is none.
func (at Location) link() string {
	if at.Page == intro.Link || at.Page == "" {
		return at.Page
	}
	return at.Fragment
}

// isRestoredByRun reports whether opening the saved run restores the location. The home page and the course page are
// opened by their links instead.
func (at Location) isRestoredByRun() bool {
	return at.Page != intro.Link && course.ParseView(at.Page) == ""
}

// ReturnTo changes the visit so that Start restores a location from the browser's history, as after a reload. If the
// location's run is not saved, Start falls back on the location's link, then on v.Fragment, and then on this tab's last
// run of free play.
func (v *Visit) ReturnTo(at Location) {
	last, _ := v.lastRun().Read()
	if last.Attempt != nil && course.ChallengeLink(last.Attempt.Name) == at.Page {
		at.Run = v.Run // This tab's latest attempt at the challenge supersedes earlier ones.
	}
	isSaved := v.savedRun(at.Run).Value != ""
	if isSaved || !last.IsFreePlay() {
		v.Run = at.Run
	}
	v.Fragment, v.Home = cmp.Or(at.link(), v.Fragment), false
	if isSaved && at.isRestoredByRun() {
		v.Fragment = ""
	}
}

// Return restores a location, for the browser's Back and Forward buttons. If it has to fetch a saved run, OnReturned
// finishes the job.
func (m *Model) Return(at Location) error {
	m.stopLoading()
	if !at.isRestoredByRun() {
		return m.OpenLink(at.link())
	}
	m.CloseCourse()
	m.dialogs.Close()
	at.Run = m.autosave.LatestID(at.Run)
	if here := m.Location(); here.Run == at.Run && here.Page == at.Page {
		return nil
	}
	m.autosave.SaveIfTouched()
	m.destination = &at
	if course.IsLink(at.Fragment) && len(m.course.Lessons) == 0 {
		m.course.FetchLessons(m.window) // OpenFetched then requests the run.
		return nil
	}
	m.window.Send(browser.ReturnToRun{ID: at.Run})
	return nil
}

// stopLoading cancels any navigation that is still waiting for a list or a run, because the user has gone elsewhere.
func (m *Model) stopLoading() {
	m.destination, m.playCandidates, m.link = nil, nil, waitingLink{}
	m.course.CancelPending()
	if m.notices.Current.Text == linkIsLoading {
		m.notices.Dismiss()
	}
}

// OnReturned opens the run that Return or fetchOwnRun requested, unless the user has gone elsewhere since.
func (m *Model) OnReturned(e autosave.Entry, locked bool) error {
	if len(m.playCandidates) > 0 && e.ID == m.playCandidates[0] {
		return transaction.NoRollback(m.returnToOwnRun(e, locked))
	}
	at := m.destination
	if at == nil || at.Run != e.ID {
		return nil
	}
	m.destination = nil
	record, _ := e.Read()
	switch attempt := record.Attempt; {
	case attempt != nil: // The user may have made more moves since, and Open finds the latest attempt.
		return transaction.NoRollback(m.challenges.Open(challenge.SourceOf(attempt)))
	case e.Value != "" && m.reopen(e, locked), m.wasStopped():
		return nil
	case at.Fragment != "":
		return transaction.NoRollback(m.openLink(at.Fragment, ""))
	}
	return transaction.NoRollback(m.openPlayLink())
}

// reopen resumes a saved run, and reports whether that worked. If this tab didn't get the lock, it shows a copy (see
// autosave.Model.Resume).
func (m *Model) reopen(e autosave.Entry, locked bool) bool {
	before, lock := m.session.History(), autosave.LockRefused
	if locked {
		lock = autosave.LockHeld
	}
	m.resume(e, lock)
	return m.session.History() != before
}

// wasStopped reports whether the user has pressed Stop during this update. A run that didn't open is then not damaged,
// so nothing must open instead of it. A notice offers to load it again.
func (m *Model) wasStopped() bool { return m.session.Watch(m.session.History()) != nil }
