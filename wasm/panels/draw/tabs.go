package draw

import (
	"fmt"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/ui"
)

// Tabs draws the mode's tabs.
func Tabs(b *ui.Builder, m *app.Model) {
	root, prefix := ui.RootTabs, "tab."
	if b.Look.Panels.BesideText { // A lesson has them among its tools, and no panel is open until the user chooses one.
		root, prefix = ui.RootLessonTabs, "look."
	}
	for _, t := range b.Look.Panels.Tabs {
		drawTab(b, root, prefix, t.ID, t.Label, m.Panels.Tab == t.ID)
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
