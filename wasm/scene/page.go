package scene

import (
	"maps"
	"slices"
	"strconv"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/panels"
	"glassraft/wasm/ui"
)

// setPageAttributes sets the attributes of the body that tell the style sheet the theme and which panels are shown.
func setPageAttributes(b *ui.Builder, m *app.Model) {
	attributes := map[string]string{
		"data-theme":    m.Appearance.Theme,
		"data-contrast": ui.When(m.Appearance.HighContrast, "high"),
		"data-motion":   ui.When(m.Appearance.ReducedMotion, "none"),
		"data-present":  ui.When(m.Appearance.Presenting, "yes"),
		"data-act":      ui.When(m.Appearance.BlackScreen, string(action.BlackScreen)), // A click anywhere brings the page back.
		"data-tab":      m.Panels.Tab,
		"data-writing":  ui.When(m.Editor.Open && m.Panels.Tab == panels.TabScript, "yes"),
		"data-tall":     ui.When(isPanelTall(b.Look.Panels, m), "yes"),
		"data-code":     ui.When(m.Source.IsOpen(), "yes"),
		"data-new":      ui.When(m.Navigation.OffersIntro(), "yes"),
		"data-lanes":    ui.When(b.Look.Timeline.LanesBelow, "yes"),
		"data-card":     ui.When(b.Look.Parts.Has(ui.PartCard) && m.Cards.Shown() != nil, "yes"),
		"data-column":   ui.When(b.Look.Column, "yes"),
		"data-rows":     strconv.Itoa(len(m.Session.Frame.Nodes)),
	}
	maps.Copy(attributes, b.Look.Page)
	var pairs []string
	for _, name := range slices.Sorted(maps.Keys(attributes)) {
		pairs = append(pairs, name, attributes[name])
	}
	b.SetRoot(ui.RootPage, pairs...)
}

// isPanelTall reports whether the panel below the logs also takes their space: because the mode or the user asks for it.
func isPanelTall(look ui.PanelsLook, m *app.Model) bool {
	needsRoom := m.Source.IsOpen() || look.BesideText || m.Appearance.Presenting
	return look.Tall || m.Appearance.TallPanel && !needsRoom
}

// setMainInert makes the page behind an open menu ignore input.
func setMainInert(b *ui.Builder, m *app.Model) {
	b.SetRoot(ui.RootMain, "inert", ui.When(m.Dialogs.Menu != "", "inert"))
}
