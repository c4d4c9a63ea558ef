package draw

import (
	"slices"
	"strconv"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	game "glassraft/wasm/mode/challenge"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/ui"
)

// drawTools draws the toolbar below the picture, which has the buttons that a player needs less often.
func drawTools(b *ui.Builder, m *app.Model, s *game.Mode) {
	b.AddGroup("challenge.tools", nil, func() {
		row := b.Add(ui.RootChallengeBar, "challenge.tools", "div", "class", "buttons")
		drawPanelToggles(b, row, m)
		b.ActionButton(row, m, action.RestartChallenge, ui.When(!s.IsOwn(), "To the start"))
		if hasWon(s) && ui.IsEnabled(m, action.WatchSolution) && !slices.Equal(s.Shown().Texts(), s.Challenge.Solution) {
			b.ActionButton(row, m, action.WatchSolution, "")
		}
		if hasWon(s) && s.SawRules && ui.IsEnabled(m, action.ReplayWithRules) {
			b.ActionButton(row, m, action.ReplayWithRules, replayLabel(m))
		}
		if s.IsOwn() && !hasWon(s) && !s.IsDeadEnd() { // At the end of an attempt, this button is in the column.
			drawHandIn(b, row, m, s, "")
		}
		b.ActionButton(row, m, action.LeaveChallenge, "")
	})
}

// drawPanelToggles draws the buttons that open and close two panels: Figure 2 of the Raft paper, and the source code.
func drawPanelToggles(b *ui.Builder, parent string, m *app.Model) {
	isOpen := m.Panels.Tab == panels.TabReference
	b.Text(parent, parent+".reference", "button", "Figure 2", "type", "button", "title", "The state and the rules of Raft",
		"data-act", string(action.ShowTab), "data-arg", ui.Either(isOpen, panels.TabStory, panels.TabReference),
		"data-testid", "challenge-reference", "aria-expanded", strconv.FormatBool(isOpen))
	if a, _ := m.Dispatcher.ByID(action.ToggleSource); a.Enabled() {
		b.Text(parent, parent+".source", "button", a.Label, "type", "button", "title", ui.ActionTitle(a),
			"data-act", string(a.ID), "data-testid", "challenge-source", "aria-expanded", strconv.FormatBool(m.Source.IsOpen()))
	}
}

// showsTools reports whether the toolbar is drawn. It always is while a panel is open, because it has the button that
// closes the panel.
func showsTools(m *app.Model) bool {
	return m.Appearance.Tools || m.Panels.Tab == panels.TabReference || m.Source.IsOpen()
}
