package navigation

import (
	"cmp"

	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/app/transaction"
	"glassraft/wasm/mode/course"
	"glassraft/web"
)

// A link into the course needs the list of lessons, questions or challenges. At startup, package wasm downloads the
// list first (see MissingList). This file handles links that are opened later and have to wait for the download.

// waitingLink is a link whose list is still downloading, or has failed to load.
type waitingLink struct {
	fragment string
	previous string    // the ID of the run that was open before; "" if it holds no work
	retry    *Location // the saved run that Back, Forward or a button was returning to; nil for a plain link
	failedAt *Location // the user's location when the download failed; the URL keeps the link while they stay there
}

const linkIsLoading say.Text = "The link will open as soon as the course has loaded."

// MissingList returns the path of a list that a visit needs and the page doesn't have, or "". It also returns an error if that
// list has failed to load.
func (m *Model) MissingList(v Visit) (path string, err error) {
	var failure string
	switch c := m.course; {
	case v.NeedsLessons() && len(c.Lessons) == 0:
		path, failure = web.LessonsIndex, c.Error
	case v.NeedsQuestions() && len(c.Questions) == 0:
		path, failure = web.QuestionsIndex, c.QuestionsError
	case v.NeedsChallenges() && len(c.Challenges) == 0:
		path, failure = web.ChallengesIndex, c.ChallengesError
	}
	if failure != "" {
		err = say.Error("the course could not be loaded: {reason}", failure)
	}
	return path, err
}

// OpenFetched handles a downloaded file: a script, which it opens, or a list. After a list has arrived, it opens the
// lesson or challenge that was waiting for it.
func (m *Model) OpenFetched(f course.File) error {
	if !m.course.Store(f) {
		return m.lessons.OpenFetched(f)
	}
	if at := m.destination; at != nil && f.Path == web.LessonsIndex && !m.offerReload(at.Fragment) {
		m.window.Send(browser.ReturnToRun{ID: at.Run})
	}
	if f.Path == web.LessonsIndex && len(m.course.Lessons) > 0 && m.offerDuringRun != "" {
		m.window.Send(browser.ListRuns{}) // OfferLatestRun handles the answer.
	}
	return transaction.NoRollback(cmp.Or(m.openPendingLesson(), m.openPendingChallenge()))
}

// openPendingLesson opens the lesson that the user asked for before the lessons were loaded, if there is one.
func (m *Model) openPendingLesson() error {
	place, err := m.course.TakePending()
	if place == nil {
		return nil
	}
	if err == nil {
		err = m.atomically(func() error { return m.lessons.OpenAt(*place) })
	}
	return m.finishPending(place.Link, err)
}

// finishPending is called after opening a lesson or challenge that had to wait for its list; err is the outcome. isLink
// means that a link requested it. finishPending returns err, unless it shows a notice that offers to retry the
// download.
func (m *Model) finishPending(isLink bool, err error) error {
	switch {
	case !isLink:
	case err == nil:
		m.finishLink(m.link.previous)
	case m.offerReload(m.link.fragment):
		return nil
	default:
		m.notices.ShowError(err)
	}
	return err
}

// offerReload reports whether a list that a link needs has failed to load. If so, it shows a Reload button.
func (m *Model) offerReload(fragment string) bool {
	_, err := m.MissingList(Visit{Fragment: fragment})
	if err == nil {
		return false
	}
	here := m.Location()
	m.destination, m.link = nil, waitingLink{fragment: fragment, retry: m.destination, failedAt: &here}
	m.notices.ShowError(err, notice.NewButton("Reload", action.ReloadLink, ""))
	return true
}

// reloadLink tries again to open the link whose list has failed to load.
func (m *Model) reloadLink() error {
	if at := m.link.retry; at != nil {
		return m.Return(*at)
	}
	return m.OpenLink(m.link.fragment)
}
