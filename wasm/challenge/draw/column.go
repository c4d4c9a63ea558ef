package draw

import (
	"cmp"
	"strconv"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	game "glassraft/wasm/challenge"
	"glassraft/wasm/panels"
	"glassraft/wasm/ui"
)

// drawColumn draws the column beside the picture. The task, the goals and the moves so far scroll. Below them, the buttons
// stay in place.
func drawColumn(b *ui.Builder, m *app.Model, s *game.Mode) {
	key := "challenge." + strconv.Itoa(m.Session.Generation) // Another challenge is another page.
	b.AddGroup(key, nil, func() {
		flow := b.Add(ui.RootChallengePanel, key, "div", "class", "scroll flow", "tabindex", "0", "role", "group", "aria-label", "Task",
			"data-page", ui.When(s.Follows, "yes"), "data-testid", "challenge")
		top := b.Add(flow, "challenge.top", "div", "class", "top")
		drawWhere(b, top, m, s)
		drawTask(b, top, m, s)
		drawGoals(b, top, s)
		drawFaults(b, top, m, s)
		if s.Claiming {
			drawReasons(b, b.Add(flow, "challenge.claim", "div", "class", "body"), s)
			return
		}
		drawStanding(b, top, m, s)
		drawBody(b, b.Add(flow, "challenge.body", "div", "class", "body"), m, s)
	})
	if moves := s.MovesOf(panels.Selection{}); len(moves) > 0 && !s.Claiming {
		b.AddGroup("challenge.whole", nil, func() {
			focus := focusAt(s, game.FocusPanel)
			drawMoveButtons(b, m, ui.RootChallengePanel, "challenge.whole", "buttons whole", "Moves of the whole cluster", moves, focus)
		})
	}
	if isHandingIn(m, s) {
		b.AddGroup("challenge.result", [4]any{s.Shown(), m.Challenges.Player, s.Copied, s.Focus}, func() {
			drawOwnResult(b, ui.RootChallengePanel, "challenge.result", m)
		})
	}
	b.AddGroup("challenge.footer", nil, func() { drawFooter(b, m, s) })
}

// drawWhere draws the line above the task. It shows only for a result, and where the page has no header.
func drawWhere(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	row := b.Add(parent, "challenge.where", "p", "class", "where"+ui.When(s.Result != nil, " of-result"))
	b.Text(row, "challenge.title", "strong", ui.Either(s.Result != nil, describeKind(m, s), cmp.Or(s.Challenge.Title, describeKind(m, s))),
		"data-testid", "challenge-title")
	if m.Appearance.Presenting {
		b.ActionButton(row, m, action.TogglePresenting, "Leave (Esc)")
		return
	}
	b.Text(row, "challenge.where.tools", "button", "Tools", "type", "button", "class", "if-embedded",
		"data-act", string(action.ToggleChallengeTools), "aria-pressed", strconv.FormatBool(m.Appearance.Tools))
}

func drawTask(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	task := s.Challenge.Task
	switch {
	case s.Replay.Kind == game.WithRules && s.Replay.Rules != 0:
		task = say.Text("The rule is on again. Do the same moves still work?")
	case s.Replay.Kind == game.WithRules:
		task = say.Text("The driver is correct again. Do the same moves still work?")
	}
	// On a phone, the end of an attempt scrolls the task away, and going back brings it into view again.
	isPlaying := len(s.Moves) > 0 && !s.Claiming
	b.Text(parent, "challenge.task", "h2", task, "data-testid", "challenge-task", "data-in-view", ui.When(m.Window.Narrow && isPlaying, "yes"))
}

// drawBody draws the moves so far, and around them whatever the player can read or do next.
func drawBody(b *ui.Builder, body string, m *app.Model, s *game.Mode) {
	drawViolations(b, body, m)
	switch {
	case s.Result != nil && s.Replay.Kind == game.NoReplay:
		drawCheckedResult(b, body, m, s)
	case hasWon(s):
		drawSolved(b, body, m, s)
	}
	drawMoveList(b, body, m, s)
	switch {
	case s.Replay.Kind != game.NoReplay:
		drawReplay(b, body, m, s)
	case s.IsOwn() && !hasWon(s):
		drawChoices(b, body, m, s)
	}
}

// instructedMovesMax is the number of moves after which the player knows how to make one.
const instructedMovesMax = 2

// drawChoices draws what helps the player while the challenge is not solved.
func drawChoices(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	switch {
	case s.IsDeadEnd() && s.LosingMove() == 0:
		b.Text(parent, "challenge.stuck", "p", "Go back, and try another way.", "class", "how", "data-testid", "challenge-stuck",
			"data-in-view", ui.When(!m.Window.Narrow, "yes"))
	case !s.IsDeadEnd() && s.Shown().Count < instructedMovesMax:
		b.Text(parent, "challenge.how", "p", s.Instruction(), "class", "how", "data-testid", "challenge-instruction")
	}
	hints := b.Add(parent, "challenge.hints", "div", "class", "outcome", "aria-live", "polite")
	for i, hint := range s.Challenge.Hints[:s.Hints] {
		key := "challenge.hint." + strconv.Itoa(i)
		drawLead(b, hints, key, "tip", "challenge-hint-text", say.Fill("Hint {number} of {total}.", i+1, len(s.Challenge.Hints)), hint,
			"data-in-view", ui.When(i == s.Hints-1, focusAt(s, game.FocusHints)))
	}
	next := m.Course.NextLinks(m.Challenges.Source().Name)
	if len(next) > 0 && next[0].ID == action.OpenLesson {
		b.Text(b.Add(parent, "challenge.more", "div", "class", "buttons links"), "challenge.skip", "button", "Skip to the next lesson",
			"type", "button", "data-act", string(next[0].ID), "data-arg", next[0].Arg, "data-testid", "challenge-skip")
	}
	if s.Listing && len(s.Moves) > 0 {
		b.Text(parent, "challenge.list.title", "h3", "All possible moves", "aria-hidden", "true")
		drawMoveButtons(b, m, parent, "challenge.list", "options", "All possible moves", s.Moves, focusAt(s, game.FocusList))
	}
}

// drawReasons draws the reasons that continue "This is impossible because", and what is wrong with the one that was checked.
func drawReasons(b *ui.Builder, parent string, s *game.Mode) {
	b.Text(parent, "challenge.because", "h3", "This is impossible because …", "id", "because", "class", "because")
	list := b.Add(parent, "challenge.reasons", "div", "class", "options reasons", "role", "group", "aria-labelledby", "because")
	for i, reason := range s.Challenge.Reasons {
		n := strconv.Itoa(i)
		b.Text(list, "challenge.reason."+n, "button", reason.Text, "type", "button",
			"data-act", string(action.ChooseReason), "data-arg", n, "data-testid", "challenge-reason",
			"aria-pressed", strconv.FormatBool(i == s.Reason), "data-focus", ui.When(i == 0, focusAt(s, game.FocusReasons)))
	}
	answer := b.Add(parent, "challenge.answer", "div", "class", "outcome", "aria-live", "polite")
	if s.Refuted { // Without a reply of its own, the reason may be true. The words must not tell whether another one is right.
		drawLead(b, answer, "challenge.refuted", "box bad", "challenge-refuted", "Not convincing.",
			cmp.Or(s.Challenge.Reasons[s.Reason].Why, "Keep trying, or look for another reason."), "data-in-view", "yes")
	}
	b.Text(parent, "challenge.every", "p", "Every challenge offers this answer, and only some are impossible.", "class", "how")
}

// drawFooter draws Undo and, beside it, the help while the challenge is open, or else the way on.
func drawFooter(b *ui.Builder, m *app.Model, s *game.Mode) {
	row := b.Add(ui.RootChallengePanel, "challenge.footer", "div", "class", "footer")
	if s.Claiming {
		drawQuietButton(b, row, m, action.ToggleReasons, "Keep trying", "", "")
		drawMainButton(b, row, m, s, action.CheckReason, "", "", "")
		return
	}
	isStuck := s.IsDeadEnd() && s.LosingMove() == 0
	focus := ui.When(isStuck, focusAt(s, game.FocusOutcome))
	drawQuietButton(b, row, m, action.UndoMove, ui.Either(s.IsOwn(), "Undo", "Back"), iconUndo, focus)
	if !s.IsOwn() || s.Shown().Verdict() == challenge.Solved {
		drawWayOn(b, row, m, s)
		return
	}
	if len(s.Challenge.Hints) > 0 {
		drawQuietButton(b, row, m, action.ShowHint, "Hint", "", "")
	}
	drawQuietButton(b, row, m, action.ToggleReasons, "This is impossible", "", focusAt(s, game.FocusClaim))
}

// drawQuietButton draws an action's button without a frame. icon may be "".
func drawQuietButton(b *ui.Builder, parent string, m *app.Model, id action.ID, label say.Text, icon, focus string) {
	a, _ := m.Dispatcher.ByID(id)
	key := b.Add(parent, parent+"."+string(id), "button", "type", "button", "class", "plain", "data-act", string(id), "data-testid", string(id),
		"title", a.Help, "aria-disabled", ui.When(!a.Enabled(), "true"), "data-focus", focus)
	if icon != "" {
		b.LineIcon(key, icon)
	}
	b.Text(key, key+".label", "span", label)
}
