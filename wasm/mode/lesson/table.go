package lesson

import (
	"glassraft/wasm/app/session"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/picture/table"
)

// TableScope implements table.Scoper. The table shows only the topics that the lesson uses (see table.Topics). They are
// the same in all steps, so that the layout doesn't shift. Outside a presentation, the logs, state machines and clients
// are all shown once the reader leaves the script or opens a panel.
func (s *Mode) TableScope() table.Scope {
	p := &s.player
	if !p.HasLesson() {
		return table.Scope{Topics: table.AllTopics}
	}
	scope := table.Scope{Topics: p.Topics(), Need: p.TableNeed(), Since: p.EventsBeforeStep()}
	if show, _ := s.latestPlayer().Show(); !p.LeftScript() {
		scope.ShowsProgress = show.Progress
	}
	if p.LeftScript() && !s.lessons.appearance.Presenting || s.lessons.HasOpenPanel() {
		scope.Topics = table.AllTopics
		scope.Topics.Progress = p.Topics().Progress
	}
	return scope
}

// HasOpenPanel reports whether the reader has opened a panel beside the lesson. It is false in a presentation or a
// preview.
func (m *Model) HasOpenPanel() bool {
	tab := m.panels.Tab
	isOverview := tab == panels.TabLesson || tab == panels.TabParts
	return !isOverview && !m.appearance.Presenting && !m.isPreview()
}

// isPreview reports whether the lesson is the editor's preview, which must look as if no panel were open.
func (m *Model) isPreview() bool { return m.session.InMode(session.ModePreview) }
