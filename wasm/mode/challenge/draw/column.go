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

// drawColumn draws the column beside the picture. Its header and footer are fixed, and the part between them scrolls.
func drawColumn(b *ui.Builder, m *app.Model, s *game.Mode) {
	b.AddGroup("challenge.head", nil, func() { drawHead(b, m, s) })
	key := "challenge." + strconv.Itoa(m.Session.Generation) // Each challenge gets a new element; see data-page.
	b.AddGroup(key, nil, func() {
		flow := b.Add(ui.RootChallengePanel, key, "div", "class", "attempt"+ui.When(isTaskFolded(m, s), " folded"),
			"data-page", ui.When(s.FollowsChallenge, "yes"), "data-testid", "challenge")
		if s.Unfolded && isPlaying(s) {
			drawHistory(b, b.Add(flow, "challenge.history", "div", "class", "history"), m, s)
		}
		top := b.Add(flow, "challenge.top", "div", "class", "top")
		drawTask(b, top, s)
		drawGoals(b, top, s)
		drawFaults(b, top, m, s)
		if s.Claiming {
			drawReasons(b, b.Add(flow, "challenge.claim", "div", "class", "body"), s)
			return
		}
		drawBody(b, b.Add(flow, "challenge.body", "div", "class", "body"), m, s)
	})
	if isHandingIn(m, s) {
		b.AddGroup("challenge.result", [4]any{s.Shown(), m.Challenges.Player, s.Copied, s.Focus}, func() {
			drawOwnResult(b, ui.RootChallengePanel, "challenge.result", m)
		})
	}
	b.AddGroup("challenge.footer", nil, func() { drawFooter(b, m, s) })
}

func drawTask(b *ui.Builder, parent string, s *game.Mode) {
	task := s.Challenge.Task
	switch {
	case s.Replay.Kind == game.WithRules && s.Replay.Rules != 0:
		task = say.Text("The rule is on again. Do the same moves still work?")
	case s.Replay.Kind == game.WithRules:
		task = say.Text("The driver is correct again. Do the same moves still work?")
	}
	b.Text(parent, "challenge.task", "h2", task, "data-testid", "challenge-task", "data-in-view", focusAt(s, game.FocusTask))
}

// drawBody draws the possible moves. Once the attempt is over, it draws the outcome and the moves that led to it.
func drawBody(b *ui.Builder, body string, m *app.Model, s *game.Mode) {
	drawViolations(b, body, m)
	drawPieceWithoutRow(b, body, m, s)
	drawAnnouncement(b, body, s)
	drawVerdict(b, body, s)
	switch {
	case isPlaying(s):
		drawRows(b, body, m, s)
		if m.Appearance.Tools && !s.Unfolded {
			drawExplanation(b, body, s, false)
		}
	case s.Result != nil && s.Replay.Kind == game.NoReplay:
		drawCheckedResult(b, body, m, s)
	case hasWon(s):
		drawSolved(b, body, m, s)
	}
	if !isPlaying(s) {
		drawHistory(b, body, m, s)
	}
	switch {
	case s.Replay.Kind != game.NoReplay:
		drawReplay(b, body, m, s)
	case s.IsOwn() && !hasWon(s):
		drawHelp(b, body, m, s)
	}
}

// drawHelp draws the advice at a dead end, the hints, and the button that skips an unsolved challenge.
func drawHelp(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	if s.OffersSearch() {
		b.Text(parent, "challenge.stuck", "p", "Go back, and try another way.", "class", "how", "data-testid", "challenge-stuck")
		b.Text(parent, "challenge.search", "button", "Find the move that went wrong", "type", "button",
			"data-act", string(action.FindLosingMove), "data-testid", string(action.FindLosingMove))
	} else if s.IsDeadEnd() && s.LosingMove() == 0 {
		// The text is the same during and after the search, so that it doesn't reveal that a challenge is impossible.
		advice := say.Text("Go back, and try another way. If the page finds the move that went wrong, it will mark it; that can take a minute.")
		b.Text(parent, "challenge.stuck", "p", advice, "class", "how", "data-testid", "challenge-stuck")
	}
	if s.IsDeadEnd() { // An unsolved attempt can be handed in too.
		drawHandIn(b, b.Add(parent, "challenge.unsolved", "div", "class", "buttons"), m, s, "")
	}
	hints := b.Add(parent, "challenge.hints", "div", "class", "outcome", "data-speak", "parts")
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
}

// drawReasons draws the reasons that complete "This is impossible because", and the feedback if the checked reason was
// wrong.
func drawReasons(b *ui.Builder, parent string, s *game.Mode) {
	b.Text(parent, "challenge.because", "h3", "This is impossible because …", "id", "because", "class", "because")
	list := b.Add(parent, "challenge.reasons", "div", "class", "options reasons", "role", "group", "aria-labelledby", "because")
	for i, reason := range s.Challenge.Reasons {
		n := strconv.Itoa(i)
		b.Text(list, "challenge.reason."+n, "button", reason.Text, "type", "button",
			"data-act", string(action.ChooseReason), "data-arg", n, "data-testid", "challenge-reason",
			"aria-pressed", strconv.FormatBool(i == s.Reason), "data-focus", ui.When(i == 0, focusAt(s, game.FocusReasons)))
	}
	answer := b.Add(parent, "challenge.answer", "div", "class", "outcome", "data-speak", "parts")
	if s.Refuted { // The default feedback must neither call the reason false nor reveal whether another is right.
		drawLead(b, answer, "challenge.refuted", "box bad", "challenge-refuted", "Not convincing.",
			cmp.Or(s.Challenge.Reasons[s.Reason].Why, "Keep trying, or look for another reason."), "data-in-view", "yes")
	}
	b.Text(parent, "challenge.every", "p", "“This is impossible” is offered even if a challenge can be solved.", "class", "how")
}

// drawFooter draws the buttons at the bottom of the column. While the player's own unsolved attempt is shown, Undo is
// followed by Hint (if the challenge has hints) and "This is impossible". Otherwise it is followed by the button that
// continues. The list of reasons has its own buttons.
func drawFooter(b *ui.Builder, m *app.Model, s *game.Mode) {
	row := b.Add(ui.RootChallengeFoot, "challenge.footer", "div", "class", "footer")
	if s.Claiming {
		drawQuietButton(b, row, m, action.ToggleReasons, "Keep trying", "", "")
		b.ReadOnButton(row)
		drawMainButton(b, row, m, s, action.CheckReason, "", "", "")
		return
	}
	isStuck := s.IsDeadEnd() && s.LosingMove() == 0
	focus := ui.When(isStuck, focusAt(s, game.FocusOutcome))
	drawQuietButton(b, row, m, action.UndoMove, ui.Either(s.IsOwn(), "Undo", "Back"), iconUndo, focus)
	if !s.IsOwn() || s.Shown().Verdict() == challenge.Solved {
		if hasWon(s) {
			b.ReadOnButton(row)
		}
		drawContinueButton(b, row, m, s)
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
