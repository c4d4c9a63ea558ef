package navigation

import (
	"cmp"
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/app/session"
)

// leftCluster is the run of the lesson or challenge that the user has left for free play.
type leftCluster struct {
	run   []byte   // nil if there is none
	label say.Text // of the button that opens it
}

// goToFreePlay leaves the introduction, a lesson, a challenge or an untouched cluster, and returns to the user's own run.
// A user without a run gets a fresh cluster. Elsewhere it keeps the run.
func (m *Model) goToFreePlay() error { return m.freePlayOneOf(m.autosave.OwnRuns()) }

// openPlayLink is like goToFreePlay. But a frame opens no saved run, because that may be another frame's work.
func (m *Model) openPlayLink() error {
	if m.window.IsFrame {
		return m.freePlayOneOf(nil)
	}
	return m.goToFreePlay()
}

// freePlayOneOf implements goToFreePlay. own has the IDs of the saved runs that it may return to, the best first.
func (m *Model) freePlayOneOf(own []string) error {
	m.stopLoading()
	isAuthor := m.lessons.IsEditing()
	if err := m.uncoverRun(); err != nil { // The logs may cover a lesson.
		return err
	}
	inLesson := m.session.InMode(session.ModeLesson)
	isGuided := inLesson || m.challenges.IsOpen() || m.intro.IsOpen()
	leaves := isGuided || len(own) > 0 && m.autosave.Current().Untouched
	if !leaves && m.hasUnusedLargeCluster() {
		return m.startOver(m.freshClusterSize())
	}
	if isAuthor || !leaves {
		return m.freePlayHere()
	}
	m.left = leftCluster{}
	switch {
	case inLesson:
		m.left = leftCluster{slices.Clone(m.autosave.Bytes()), "Use the lesson’s cluster"}
	case m.challenges.IsOpen() && !m.challenges.IsQuiz():
		m.left = leftCluster{slices.Clone(m.autosave.Bytes()), "Use the challenge’s cluster"}
	}
	return m.fetchOwnRun(own)
}

// freshClusterSize returns the size of the cluster that a visitor gets to play with.
func (m *Model) freshClusterSize() int { return m.window.ClusterSize(m.firstCluster.nodes) }

// hasUnusedLargeCluster reports whether the run is the first cluster's, which the user has not touched, and is larger than a fresh one.
func (m *Model) hasUnusedLargeCluster() bool {
	isLarge := len(m.session.Frame.Nodes) > m.freshClusterSize()
	return isLarge && m.session.Generation == m.firstGeneration && m.autosave.SaveIfTouched() == ""
}

// fetchOwnRun asks the browser for the first of some saved runs, or starts a fresh cluster if there is none.
func (m *Model) fetchOwnRun(ids []string) error {
	m.playCandidates = ids
	if len(ids) == 0 {
		return m.freePlayFresh()
	}
	m.window.Send(browser.ReturnToRun{ID: ids[0]})
	return nil
}

// returnToOwnRun opens the run that fetchOwnRun has asked for.
func (m *Model) returnToOwnRun(e autosave.Entry, locked bool) error {
	if e.Value == "" || !m.reopen(e, locked) { // It is gone or damaged.
		return m.fetchOwnRun(m.playCandidates[1:])
	}
	m.playCandidates = nil
	m.panels.ShowDefaultTab()
	m.offerLeftCluster(cmp.Or(m.notices.Current.Text, runIsBack), notice.NewButton("Start a fresh one", action.StartOver, ""))
	return nil
}

func (m *Model) freePlayFresh() error {
	if err := m.startOver(m.freshClusterSize()); err != nil {
		return err
	}
	m.panels.ShowDefaultTab()
	if !m.window.Phone { // There, the notice would push the suggestions over their sentence.
		m.offerLeftCluster("This is a fresh cluster.")
	}
	return nil
}

// offerLeftCluster shows a notice whose last button opens the cluster that the user has left.
func (m *Model) offerLeftCluster(text say.Text, buttons ...notice.Button) {
	if m.left.run != nil {
		buttons = append(buttons, notice.NewButton(m.left.label, action.PlayLeftCluster, ""))
	}
	if len(buttons) > 0 {
		m.notices.Show(text, buttons...)
	}
}

// openLeftCluster opens the cluster that the user has left. It becomes the user's own run only with a new event.
func (m *Model) openLeftCluster() error {
	if _, err := m.loadSaved(m.left.run); err != nil {
		return err
	}
	m.autosave.MarkExample()
	m.left = leftCluster{}
	return nil
}

// freePlayHere closes the logs, the editor, the lesson, the script or the challenge, and keeps the run.
func (m *Model) freePlayHere() error {
	if err := m.uncoverRun(); err != nil {
		return err
	}
	switch {
	case m.lessons.IsOpen():
		m.lessons.Close()
	case m.challenges.IsOpen():
		return m.challenges.Leave()
	}
	return nil
}
