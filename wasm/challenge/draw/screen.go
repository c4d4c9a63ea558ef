package draw

import (
	"fmt"
	"strconv"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	game "glassraft/wasm/challenge"
	"glassraft/wasm/panels"
	"glassraft/wasm/ui"
)

// drawChallenge draws what surrounds the stage in a challenge: the task, the panel with the goals, and the moves so far.
func drawChallenge(b *ui.Builder, m *app.Model) {
	s := m.Challenges.Mode()
	drawChallengeTask(b, m, s)
	if s.Challenge.Quiz != nil {
		drawQuiz(b, m, s)
		return
	}
	drawChallengePanel(b, m, s)
	drawMoveList(b, m, s)
}

// drawChallengeTask draws the challenge's number, chapter and task.
func drawChallengeTask(b *ui.Builder, m *app.Model, s *game.Mode) {
	key := "task." + strconv.Itoa(m.Session.Generation) // Another challenge is another page.
	b.AddGroup(key, nil, func() {
		b.Add(ui.RootTask, key, "div", "data-page", ui.When(s.Follows, "yes"), "data-testid", "challenge")
		head := b.Add(key, key+".head", "p", "class", "head")
		kind, place := say.Text("Challenge"), ""
		switch listed := m.Course.Challenge(m.Challenges.Source().Name); {
		case s.Result != nil:
			kind = ui.Either(s.Result.Player == "", "Result", say.Fill("Result of {player}", say.Verbatim(s.Result.Player)))
		case listed.Name != "":
			kind, place = say.Fill("Challenge {number} of {total}", listed.Number, len(m.Course.Challenges)), listed.Chapter
		}
		b.Text(head, key+".kind", "strong", kind, "data-testid", "challenge-number")
		if place != "" {
			b.Text(head, key+".chapter", "span", place, "class", "chapter")
		}
		if s.Challenge.Title != "" {
			b.Text(head, key+".title", "span", s.Challenge.Title, "data-testid", "challenge-title")
		}
		task, who := s.Challenge.Task, ""
		if s.Challenge.Quiz != nil {
			task, who = quizTask(s)
		}
		if s.Replay.Kind == game.WithRules {
			task = say.Text(ui.Either(s.Replay.Rules != 0, "The rule is on again. Do the same moves still work?", "The driver is correct again. Do the same moves still work?"))
		}
		if who != "" {
			b.Text(head, key+".who", "span", who, "class", "chapter")
		}
		if s.Challenge.Quiz == nil { // A quiz asks for these rules, and has no run to follow.
			drawReferenceToggle(b, m, head)
		}
		if m.Appearance.Presenting {
			b.ActionButton(head, m, action.TogglePresenting, "Leave (Esc)")
		} else {
			b.Text(head, key+".all", "button", "All challenges", "type", "button", "data-act", string(action.Challenges), "data-testid", "challenge-all")
		}
		b.Text(key, key+".text", "h2", task, "class", ui.When(ui.ShownLength(task) > taskLengthLong, "long"), "data-testid", "challenge-task",
			"tabindex", ui.When(s.Challenge.Quiz != nil, "-1"), "data-focus", focusAt(s, game.FocusTask))
	})
}

// taskLengthLong is the length above which a task gets smaller type.
const taskLengthLong = 80

// drawMoveList draws the footer: the moves, of which the last few show their words, and the buttons that go back and forth.
func drawMoveList(b *ui.Builder, m *app.Model, s *game.Mode) {
	at, steps := s.Shown().Count, s.Steps()
	b.AddGroup("move-list.moves", nil, func() {
		whose := say.Text("Your moves")
		switch {
		case s.Replay.Kind == game.BestSolution:
			whose = "Best solution"
		case s.Result != nil:
			whose = "Moves"
		}
		all := b.Add(ui.RootMoveList, "move-list.moves", "div", "class", "made")
		b.Text(all, "move-list.whose", "strong", whose)
		row := b.Add(all, "move-list.steps", "div", "class", "tabs", "role", "group", "aria-label", "Moves")
		if len(steps) == 1 {
			b.Text(row, "move-list.none", "span", "none yet", "class", "hint")
		}
		for _, step := range steps[1:] {
			n := strconv.Itoa(step.Count)
			key := b.Add(row, "move-list.move."+n, "button", "type", "button", "class", ui.When(step.Count > at, "later"), "title", step.Last.Words,
				"data-act", string(action.GoToMove), "data-arg", n, "data-testid", "challenge-step",
				"aria-current", ui.When(step.Count == at, "step"), "data-in-view", ui.When(step.Count == max(at, 1), "yes"))
			b.Text(key, key+".n", "span", n, "class", "n")
			b.Text(key, key+".words", "span", " "+say.Shown(step.Last.Words),
				"class", ui.Either(step.Count > at-3 && step.Count <= at+1, "words", "aside"))
		}
	})
	b.AddGroup("move-list.buttons", nil, func() {
		row := b.Add(ui.RootMoveList, "move-list.buttons", "div", "class", "buttons")
		drawIconButton(b, row, m, action.UndoMove, ui.Either(s.IsOwn(), "Undo", "Back"), iconUndo)
		drawIconButton(b, row, m, action.RedoMove, ui.Either(s.IsOwn(), "Redo", "Next"), iconRedo)
		b.ActionButton(row, m, action.RestartChallenge, ui.When(!s.IsOwn(), "To the start"))
	})
}

// drawIconButton draws an action's button with an icon before its label.
func drawIconButton(b *ui.Builder, parent string, m *app.Model, id action.ID, label say.Text, icon string) {
	a, _ := m.Dispatcher.ByID(id)
	key := b.Add(parent, parent+"."+string(id), "button", "type", "button", "data-act", string(id), "data-testid", string(id),
		"title", a.Help, "aria-disabled", ui.When(!a.Enabled(), "true"))
	b.LineIcon(key, icon)
	b.Text(key, key+".label", "span", label)
}

// SVG paths in a 16 by 16 view box, like IconArrow.
const (
	iconUndo  = "M6 2 2.5 5.5 6 9 M3 5.5h7a4 4 0 0 1 0 8H7"
	iconRedo  = "M10 2l3.5 3.5L10 9 M13 5.5H6a4 4 0 0 0 0 8h3"
	iconCross = "M4 4l8 8M12 4l-8 8"
	iconClock = "M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2M8 5v3.5l2 1"
	iconPower = "M8 2v6M4.5 4a5.5 5.5 0 1 0 7 0"
)

// focusAt returns the value of data-focus for a place in a challenge.
func focusAt(s *game.Mode, place game.FocusPlace) string {
	return ui.When(s.Focus.Place == place, strconv.Itoa(s.Focus.Count))
}

// drawChallengeKeys adds the keys of game.Mode to the help's list, and then those of the actions that are possible.
func drawChallengeKeys(b *ui.Builder, m *app.Model, list string) {
	for _, row := range []struct {
		key  string
		does say.Text
	}{
		{"Tab", "Go to the next node or message"},
		{"n", "Open the moves of the next message"},
		{"Enter", "Open its moves, and make one"},
		{say.Text("Left or z"), "Undo"},  // Translators: Left and Right are the arrow keys.
		{say.Text("Right or y"), "Redo"}, // Translators: Left and Right are the arrow keys.
		{"Home", "Start again"},
		{"m", "List all moves"},
		{"h", "Show the next hint"},
		{"i", "Say why it is impossible"},
	} {
		b.Text(list, "help.challenge."+row.key, "dt", row.key)
		b.Text(list, "help.challenge."+row.key+".text", "dd", row.does)
	}
	for _, a := range m.Dispatcher.All() {
		if a.Enabled() {
			b.ActionKey(list, a)
		}
	}
}

// hasWon reports whether the page shows the player's own moves at the point where they solve the challenge.
func hasWon(s *game.Mode) bool { return s.IsOwn() && s.Shown().Verdict() == challenge.Solved }

// drawReferenceToggle draws the buttons that open and close Figure 2 and the source in a challenge, which has no row of tabs.
func drawReferenceToggle(b *ui.Builder, m *app.Model, parent string) {
	isOpen := m.Panels.Tab == panels.TabReference
	b.Text(parent, parent+".reference", "button", "Figure 2", "type", "button", "class", "of-figure-2", "title", "The state and the rules of Raft",
		"data-act", string(action.ShowTab), "data-arg", ui.Either(isOpen, panels.TabStory, panels.TabReference),
		"data-testid", "challenge-reference", "aria-expanded", fmt.Sprint(isOpen))
	if a, _ := m.Dispatcher.ByID(action.ToggleSource); a.Enabled() {
		b.Text(parent, parent+".source", "button", a.Label, "type", "button", "class", "of-source", "title", ui.ActionTitle(a),
			"data-act", string(a.ID), "data-testid", "challenge-source", "aria-expanded", fmt.Sprint(m.Source.IsOpen()))
	}
}
