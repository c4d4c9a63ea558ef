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
	Fragment string `json:"fragment"` // the URL's fragment; "" on the home page, and at ownPage without a link
	Run      string `json:"run"`      // the ID of the run, which may not be saved
}

// The fragments of the tabs Play and Read etcd logs.
const (
	PlayLink = "play"
	LogsLink = "logs"
)

// ownPage is the Page of results, and of lessons and challenges that are not in the course.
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
		if !m.window.IsFrame { // A frame keeps the link that it was given.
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

// IsLoading reports whether the page waits for a list or a saved run, or for the user to reload a link. The address then shows
// where the page is going, and not its Location.
func (m *Model) IsLoading() bool {
	awaitsRun := m.destination != nil || len(m.playCandidates) > 0
	awaitsList := m.course.PendingName() != "" || m.course.PendingChallenge() != ""
	awaitsReload := m.link.failedAt != nil && *m.link.failedAt == m.Location()
	return awaitsRun || awaitsList || awaitsReload
}

// link returns the fragment that opens a location without its run, or "".
func (at Location) link() string {
	if at.Page == intro.Link || at.Page == "" {
		return at.Page
	}
	return at.Fragment
}

// isRestoredByRun reports whether the location's saved run is all that it takes to return there.
func (at Location) isRestoredByRun() bool {
	return at.Page != intro.Link && course.ParseView(at.Page) == ""
}

// ReturnTo makes the visit resume the work at a location, as after a reload. If its run is not saved, the visit opens its link, or
// its own Fragment, or else this tab's last run of free play.
func (v *Visit) ReturnTo(at Location) {
	last, _ := v.lastRun().Read()
	if last.Attempt != nil && course.ChallengeLink(last.Attempt.Name) == at.Page {
		at.Run = v.Run // This tab's latest attempt goes on from the earlier ones.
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

// Return resumes the work at a location, for the browser's Back and Forward.
func (m *Model) Return(at Location) error {
	m.stopLoading()
	if !at.isRestoredByRun() {
		return m.OpenLink(at.link())
	}
	m.CloseCourse()
	m.dialogs.Close()
	if here := m.Location(); here.Run == at.Run && here.Page == at.Page {
		return nil
	}
	m.autosave.SaveIfTouched()
	m.destination = &at
	if course.IsLink(at.Fragment) && len(m.course.Lessons) == 0 {
		m.course.FetchLessons(m.window) // OpenFetched goes on from here.
		return nil
	}
	m.window.Send(browser.ReturnToRun{ID: at.Run})
	return nil
}

// stopLoading forgets where the page was going, because the user has chosen another place.
func (m *Model) stopLoading() {
	m.destination, m.playCandidates, m.link = nil, nil, waitingLink{}
	m.course.CancelPending()
	if m.notices.Current.Text == linkIsLoading {
		m.notices.Dismiss()
	}
}

// OnReturned opens the run that Return or Play has asked for, unless the user has gone elsewhere since.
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
		return transaction.NoRollback(m.challenges.Open(challenge.Source{Text: attempt.Text, Name: attempt.Name}))
	case e.Value != "" && m.reopen(e, locked):
		return nil
	case at.Fragment != "":
		return transaction.NoRollback(m.openLink(at.Fragment, ""))
	}
	return transaction.NoRollback(m.openPlayLink())
}

// reopen resumes a saved run, and reports whether that worked. If another tab has the run open, this one shows a copy, which takes
// no saved run's place until the user changes it.
func (m *Model) reopen(e autosave.Entry, locked bool) bool {
	before, lock := m.session.Run(), autosave.LockRefused
	if locked {
		lock = autosave.LockHeld
	}
	m.resume(e, lock)
	return m.session.Run() != before
}
