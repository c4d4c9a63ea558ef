package navigation

import (
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/session"
	"glassraft/wasm/mirror"
	"glassraft/wasm/panels"
)

// WayActions returns the actions that lead to the course page, to challenges and to free play, and those of the course page.
func (m *Model) WayActions() []action.Action {
	return []action.Action{
		{
			ID: action.ListLessons, Label: "Lessons", Key: "g", Help: "Learn Raft in short guided runs, from the first election to famous failures",
			Do: action.Simple(func() { m.openCourse(false) }),
		},
		{
			ID: action.Challenges, Label: "All challenges", Help: "Try to break Raft with your own hands: you make the moves",
			Do: action.Simple(func() { m.openCourse(true) }),
		},
		{ID: action.OpenChallenge, Help: "Try it with your own hands: you make the moves", Do: m.chooseChallenge},
		{ID: action.GoToFreePlay, Label: "Free play", Help: "Do what you like with this cluster", Do: action.NoArg(m.goToFreePlay)},
		{
			ID: action.BrowseSource, Label: "Read the library’s source", Help: "Find the line of etcd/raft that answers a question",
			Enabled: m.ShowsCourse, Do: action.NoArg(m.browseSource),
		},
		{ID: action.CloseCourse, Help: "Go back to where you were", Enabled: m.ShowsCourse, Do: action.Simple(m.CloseCourse)},
		{
			ID: action.ToggleChapter, Help: "Show or hide the lessons of this chapter",
			Enabled: m.ShowsCourse,
			Do:      func(title string) error { m.course.ToggleChapter(title); return nil },
		},
		{
			ID: action.ClearLessonQuery, Help: "Clear the search, and show all chapters",
			Enabled: m.ShowsCourse,
			Do:      action.Simple(m.course.ClearQuery),
		},
	}
}

// rememberFreeRun saves the run if it is one of free play, so that goToFreePlay can offer it once a lesson has replaced it.
func (m *Model) rememberFreeRun() {
	if m.session.InMode(session.ModeFreePlay) {
		m.freeRun = m.autosave.SaveIfTouched()
	}
}

// goToFreePlay closes the logs, the editor, the introduction, the lesson or the script, and keeps the run.
func (m *Model) goToFreePlay() error {
	if err := m.showRun(); err != nil {
		return err
	}
	switch {
	case m.intro.IsOpen():
		m.intro.Leave()
	case m.lessons.IsOpen():
		m.lessons.Close()
		if m.freeRun != "" && m.freeRun != m.autosave.ID() {
			m.notices.Show("You can do what you like with this cluster. Your earlier run is saved.", openButton("Open that one", m.freeRun))
		}
	}
	m.freeRun = ""
	return nil
}

// browseSource opens the tab Source at its questions. It goes to free play first, because a quiz or a report has no such tab.
func (m *Model) browseSource() error {
	if err := m.goToFreePlay(); err != nil {
		return err
	}
	m.session.Pause()
	m.panels.Open(panels.TabSource)
	m.window.Send(browser.TellSource{Name: mirror.CommandQuestions})
	return nil
}
