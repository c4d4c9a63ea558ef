package scene

import (
	"glassraft/wasm/app"
	"glassraft/wasm/panels"
)

// shownParts says which optional parts of the picture are drawn.
type shownParts struct{ logs, trays, client bool }

// partsToShow returns the parts that the open lesson or challenge talks about. They are the same in all its steps, so that nothing moves.
// Free play has all parts, and so has a reader who leaves the lesson's path or opens a panel to look closer.
func partsToShow(m *app.Model) shownParts {
	p := m.Lessons.Player()
	switch {
	case m.Challenges.IsOpen():
		topics := m.Challenges.Mode().Topics
		return shownParts{logs: topics.Logs, trays: topics.StateMachines, client: topics.Clients}
	case m.Intro.IsOpen():
		return shownParts{client: true}
	case !p.HasLesson(), p.LeftScript(), looksCloser(m):
		return shownParts{logs: true, trays: true, client: !m.LogView.IsOpen()}
	}
	topics := p.Topics()
	return shownParts{logs: topics.Logs, trays: topics.StateMachines, client: topics.Clients}
}

// looksCloser reports whether a panel is open next to a lesson.
func looksCloser(m *app.Model) bool {
	tab := m.Panels.Tab
	return tab == panels.TabLogs || tab != panels.TabLesson && tab != panels.TabTimeline && !m.Appearance.Presenting
}
