package navigation

import (
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/source/mirror"
)

// CourseAndPlayActions returns the actions that open the course page, a challenge or free play, and the course page's own
// actions.
func (m *Model) CourseAndPlayActions() []action.Action {
	return []action.Action{
		{
			ID: action.ListLessons, Label: "Lessons", Key: "g", Help: "Learn Raft in short guided runs, from the first election to famous failures",
			Do: m.listLessons,
		},
		{
			ID: action.Challenges, Label: "All challenges", Help: "Try to break Raft with your own hands: you make the moves",
			Do: func(string) error { return m.openCourse(course.ViewChallenges) },
		},
		{
			ID: action.ShowEnding, Help: "See what the hour has shown, and where to go from here",
			Do: func(string) error { return m.openCourse(course.ViewEnding) },
		},
		{ID: action.OpenChallenge, Help: "Try it with your own hands: you make the moves", Do: m.chooseChallenge},
		{
			ID: action.GoToFreePlay, Label: "Free play", Help: "Go back to your own run, or start a fresh cluster, and do what you like",
			Do: action.NoArg(m.goToFreePlay),
		},
		{
			ID: action.PlayLeftCluster, Help: "Do what you like with the cluster of the lesson or challenge that you have left",
			Enabled: func() bool { return m.left.run != nil },
			Do:      action.NoArg(m.openLeftCluster),
		},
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
			ID: action.ReplaceQuery, Help: "Ask another question",
			Enabled: m.ShowsCourse,
			Do: func(text string) error {
				m.course.SetQuery(text)
				m.course.QueryChanges++
				return nil
			},
		},
		{ID: action.OpenAnswer, Help: "Watch the answer", Enabled: m.ShowsCourse, Do: m.openAnswer},
		{
			ID: action.OpenQuestions, Help: "Read all questions and answers on one page",
			Enabled: m.window.HasSite,
			Do:      action.Simple(func() { m.window.Send(browser.OpenGuide{Name: "questions"}) }),
		},
	}
}

// listLessons opens the course page. With the argument "ask", it focuses the search field.
func (m *Model) listLessons(arg string) error {
	err := m.openCourse(course.ViewLessons)
	if arg == "ask" {
		m.course.QueryChanges++
	}
	return err
}

// browseSource opens the Source tab at its list of questions. It switches to free play first, because the tab isn't
// available in a quiz or while reading etcd logs.
func (m *Model) browseSource() error {
	if err := m.freePlayHere(); err != nil {
		return err
	}
	m.session.Pause()
	m.panels.Open(panels.TabSource)
	m.window.Send(browser.TellSource{Name: mirror.CommandQuestions})
	return nil
}
