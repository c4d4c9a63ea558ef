package draw

import (
	"cmp"
	"strconv"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	game "glassraft/wasm/mode/challenge"
	"glassraft/wasm/ui"
)

// drawHead draws the top of the column: the title, the move counter, and the button that expands the moves made so far.
func drawHead(b *ui.Builder, m *app.Model, s *game.Mode) {
	head := b.Add(ui.RootChallengeHead, "challenge.head", "div", "class", "lines")
	drawTitleLine(b, head, m, s)
	isFolded := m.Window.Narrow && !s.ShowsTask && isPlaying(s) && !s.Unfolded
	row := b.Add(head, "challenge.standing", "div", "class", "standing"+ui.When(isFolded, " folded"))
	if isPlaying(s) {
		a, _ := m.Dispatcher.ByID(action.UnfoldMoves)
		button := b.Add(row, "challenge.unfold", "button", "type", "button", "class", "plain", "title", a.Help,
			"data-act", string(a.ID), "data-testid", string(a.ID), "aria-expanded", strconv.FormatBool(s.Unfolded))
		b.Text(button, button+".label", "span", "Your moves")
		b.LineIcon(button, ui.IconDown)
	} else { // The column lists the moves anyway.
		b.Text(row, "challenge.whose", "span", ui.Either(s.IsOwn(), "Your moves", "Moves"))
	}
	count, budget := s.Shown().Count, s.Challenge.Budget
	made := say.Count(count, "{n} move", "{n} moves")
	if budget > 0 && s.IsOwn() && s.Shown().Verdict() != challenge.Solved {
		made = say.Count(budget-count, "{n} move left", "{n} moves left")
	}
	if best := m.Challenges.Best(); best > 0 && s.IsOwn() {
		made = ui.Commas(made, say.Fill("best known: {moves}", best))
	}
	b.Text(row, "challenge.count", "span", made, "class", "count", "data-testid", "challenge-count")
}

// drawTitleLine draws the first line of the column. The style sheet shows it only for a result, or if the page has no
// header.
func drawTitleLine(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	row := b.Add(parent, "challenge.where", "p", "class", "where"+ui.When(s.Result != nil, " of-result"))
	title := ui.Either(s.Result != nil, describeKind(m, s), cmp.Or(s.Challenge.Title, describeKind(m, s)))
	holder := row
	if isTaskFoldable(m, s) {
		holder = b.Add(row, "challenge.where.task", "button", "type", "button",
			"data-act", string(action.UnfoldTask), "aria-expanded", strconv.FormatBool(s.ShowsTask))
	}
	b.Text(holder, "challenge.title", "strong", title, "data-testid", "challenge-title")
	if holder != row {
		b.LineIcon(holder, ui.IconDown)
	}
	if m.Appearance.Presenting {
		b.ActionButton(row, m, action.TogglePresenting, "Leave (Esc)")
		return
	}
	b.Text(row, "challenge.where.tools", "button", "Tools", "type", "button", "class", "if-embedded",
		"data-act", string(action.ToggleChallengeTools), "aria-pressed", strconv.FormatBool(m.Appearance.Tools))
}

// isTaskFoldable reports whether the task can be collapsed and expanded by clicking the title. That saves room on a
// narrow screen after the first move.
func isTaskFoldable(m *app.Model, s *game.Mode) bool {
	return m.Window.Narrow && s.IsOwn() && s.Shown().Count > 0
}

// isTaskFolded reports whether the task's text is collapsed, so that only the goals are visible.
func isTaskFolded(m *app.Model, s *game.Mode) bool { return isTaskFoldable(m, s) && !s.ShowsTask }
