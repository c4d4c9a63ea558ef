package scene

import (
	"fmt"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/panels"
)

// tabNames lists the tabs and their labels in display order. On a phone the lesson, the logs and the timeline are
// tabs, too; on wider screens they have places of their own.
var tabNames = []struct {
	id    string
	label say.Text
}{
	{panels.TabReport, "Report"},
	{panels.TabLesson, "Lesson"},
	{panels.TabParts, "Parts"},
	{panels.TabStory, "Story"},
	{panels.TabLogs, "Logs"},
	{panels.TabNext, "Coming up"},
	{panels.TabInspector, "Inspector"},
	{panels.TabWhy, "Why"},
	{panels.TabReference, "Figure 2"},
	{panels.TabSource, "Source"},
	{panels.TabScript, "Script"},
	{panels.TabTimeline, "Messages"},
}

// tabsInLogView are the tabs that are available while the logs of a real cluster are open.
var tabsInLogView = map[string]bool{panels.TabReport: true, panels.TabWhy: true, panels.TabInspector: true, panels.TabTimeline: true}

func drawTabs(b *builder, m *app.Model) {
	lesson := m.Lessons.HasLesson()
	for _, t := range tabNames {
		if !lesson && (t.id == panels.TabLesson || t.id == panels.TabParts) || !m.LogView.IsOpen() && t.id == panels.TabReport || m.LogView.IsOpen() && !tabsInLogView[t.id] {
			continue
		}
		on := m.Panels.Tab == t.id
		if !lesson && t.id == panels.TabWhy { // The explanation is above the cluster.
			t.label = "What changed"
		}
		if m.LogView.IsOpen() && t.id == panels.TabTimeline { // Logs show few messages.
			t.label = "Timeline"
		}
		drawTab(b, RootTabs, "tab.", t.id, t.label, on)
		// A lesson has room for one panel below the logs. It is empty until the user opens one.
		if lesson && t.id != panels.TabLesson && t.id != panels.TabLogs {
			drawTab(b, RootLessonTabs, "look.", t.id, t.label, on)
		}
	}
	if !lesson && !m.LogView.IsOpen() && !m.Source.IsOpen() {
		b.addGroup("tab.tall", m.Appearance.TallPanel, func() {
			a, _ := m.Dispatcher.ByID(action.ToggleTallPanel)
			b.text(RootTabs, "tab.tall", "button", either(m.Appearance.TallPanel, "↓", "↑"), "type", "button", "class", "tab tall",
				"data-act", string(a.ID), "data-testid", string(a.ID), "title", a.Help, "aria-label", a.Label, "aria-pressed", fmt.Sprint(m.Appearance.TallPanel))
		})
	}
}

func drawTab(b *builder, root, prefix, id, label string, on bool) {
	b.addGroup(prefix+id, [2]any{on, label}, func() {
		b.text(root, prefix+id, "button", label, "type", "button", "class", "tab of-"+id,
			"aria-current", fmt.Sprint(on), "data-act", string(action.ShowTab), "data-arg", id, "data-testid", prefix+id, "data-in-view", when(on, "tab"))
	})
}
