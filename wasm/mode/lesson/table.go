package lesson

import (
	"glassraft/wasm/app/session"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/picture/table"
)

// TableScope implements table.Scoper. The table has the parts that the lesson's run uses. They are the same in all its steps,
// so that nothing moves. A reader who leaves the lesson's path, or opens a panel to look closer, gets all parts; an audience doesn't.
func (s *Mode) TableScope() table.Scope {
	p := &s.player
	if !p.HasLesson() {
		return table.Scope{Topics: table.AllTopics}
	}
	scope := table.Scope{Topics: p.Topics(), Need: p.TableNeed(), Since: p.EventsBeforeStep()}
	if show, _ := s.latestPlayer().Show(); !p.LeftScript() {
		scope.ShowsProgress = show.Progress
	}
	if p.LeftScript() && !s.lessons.appearance.Presenting || s.lessons.LooksCloser() {
		scope.Topics = table.AllTopics
		scope.Topics.Progress = p.Topics().Progress
	}
	return scope
}

// LooksCloser reports whether a panel is open next to a lesson.
func (m *Model) LooksCloser() bool {
	tab := m.panels.Tab
	isOverview := tab == panels.TabLesson || tab == panels.TabParts
	return !isOverview && !m.appearance.Presenting && !m.isPreview()
}

// isPreview reports whether the lesson stands beside the editor, and must look as if no panel were open.
func (m *Model) isPreview() bool { return m.session.InMode(session.ModePreview) }
