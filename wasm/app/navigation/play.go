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

// leftCluster holds the run of the lesson or challenge that the user has just left for free play, so that a button can
// open its cluster there.
type leftCluster struct {
	run   []byte   // nil if there is none
	label say.Text // the button's label
}

// goToFreePlay switches to free play. From the introduction, a lesson or a challenge, it resumes the user's own run, or
// starts a fresh cluster if there is none. It also replaces an untouched run with an own run, if there is one.
// Otherwise, or if the user is editing a lesson, it keeps the current run (but see hasUnusedLargeCluster).
func (m *Model) goToFreePlay() error { return m.freePlayOneOf(m.autosave.OwnRuns()) }

// openPlayLink is like goToFreePlay, but in an iframe it opens no saved run, which might be another iframe's work.
func (m *Model) openPlayLink() error {
	if m.window.IsFrame {
		return m.freePlayOneOf(nil)
	}
	return m.goToFreePlay()
}

// freePlayOneOf implements goToFreePlay. own has the IDs of the saved runs that it may resume, in order of preference.
func (m *Model) freePlayOneOf(own []string) error {
	m.stopLoading()
	isAuthor := m.lessons.IsEditing()
	if err := m.uncoverRun(); err != nil { // The etcd logs may be hiding a lesson.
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

func (m *Model) freshClusterSize() int { return m.window.ClusterSize(m.firstCluster.nodes) }

// hasUnusedLargeCluster reports whether the run is an untouched first cluster with more nodes than a fresh cluster
// would have, which can happen on a phone.
func (m *Model) hasUnusedLargeCluster() bool {
	isLarge := len(m.session.Frame.Nodes) > m.freshClusterSize()
	return isLarge && m.session.Generation == m.firstGeneration && m.autosave.SaveIfTouched() == ""
}

// fetchOwnRun asks the browser for the saved run ids[0], or starts a fresh cluster if ids is empty.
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
	others := m.playCandidates[1:]
	m.playCandidates = nil
	if e.Value == "" || !m.reopen(e, locked) {
		if m.wasStopped() {
			return nil
		}
		return m.fetchOwnRun(others) // The run is gone or damaged.
	}
	m.panels.ShowDefaultTab()
	m.offerLeftCluster(cmp.Or(m.notices.Current.Text, runIsBack), notice.NewButton("Start a fresh one", action.StartOver, ""))
	return nil
}

func (m *Model) freePlayFresh() error {
	if err := m.startOver(m.freshClusterSize()); err != nil {
		return err
	}
	m.panels.ShowDefaultTab()
	if !m.window.Phone { // On a phone, the notice would make the suggested actions overlap the caption.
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

// openLeftCluster opens the run in m.left in free play, and marks it as an example.
func (m *Model) openLeftCluster() error {
	if _, err := m.loadSaved(m.left.run); err != nil {
		return err
	}
	m.autosave.MarkExample()
	m.left = leftCluster{}
	return nil
}

// freePlayHere switches to free play with the current run. It closes the etcd logs and the editor, and any lesson,
// script or challenge.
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
