package draw

import (
	"fmt"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/panels"
	"glassraft/wasm/ui"
)

// Tabs draws the mode's tabs.
func Tabs(b *ui.Builder, m *app.Model) {
	for _, t := range b.Look.Panels.Tabs {
		on := m.Panels.Tab == t.ID
		drawTab(b, ui.RootTabs, "tab.", t.ID, t.Label, on)
		// A lesson has room for one panel below the logs. It is empty until the user opens one.
		if b.Look.Panels.BesideText && t.ID != panels.TabLesson && t.ID != panels.TabLogs {
			drawTab(b, ui.RootLessonTabs, "look.", t.ID, t.Label, on)
		}
	}
	if b.Look.Parts.Has(ui.PartTallButton) && !m.Source.IsOpen() {
		b.AddGroup("tab.tall", m.Appearance.TallPanel, func() {
			a, _ := m.Dispatcher.ByID(action.ToggleTallPanel)
			b.Text(ui.RootTabs, "tab.tall", "button", ui.Either(m.Appearance.TallPanel, "↓", "↑"), "type", "button", "class", "tab tall",
				"data-act", string(a.ID), "data-testid", string(a.ID), "title", a.Help, "aria-label", a.Label, "aria-pressed", fmt.Sprint(m.Appearance.TallPanel))
		})
	}
}

func drawTab(b *ui.Builder, root, prefix, id, label string, on bool) {
	b.AddGroup(prefix+id, [2]any{on, label}, func() {
		b.Text(root, prefix+id, "button", label, "type", "button", "class", "tab of-"+id,
			"aria-current", fmt.Sprint(on), "data-act", string(action.ShowTab), "data-arg", id, "data-testid", prefix+id, "data-in-view", ui.When(on, "tab"))
	})
}
