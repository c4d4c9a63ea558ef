package draw

import (
	"strconv"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	game "glassraft/wasm/mode/challenge"
	"glassraft/wasm/ui"
)

// drawChallenge draws what surrounds the picture in a challenge.
func drawChallenge(b *ui.Builder, m *app.Model) {
	s := m.Challenges.Mode()
	if s.Challenge.Quiz != nil {
		drawQuizTask(b, m, s)
		drawQuiz(b, m, s)
		return
	}
	drawColumn(b, m, s)
	if showsTools(m) {
		drawTools(b, m, s)
	}
}

// describeKind returns a heading such as "Challenge 3 of 12" or "Result of Ada".
func describeKind(m *app.Model, s *game.Mode) say.Text {
	switch listed := m.Course.Challenge(m.Challenges.Source().Name); {
	case s.Result != nil:
		return ui.Either(s.Result.Player == "", "Result", say.Fill("Result of {player}", say.Verbatim(s.Result.Player)))
	case listed.Name != "":
		return say.Fill("Challenge {number} of {total}", listed.Number, len(m.Course.Challenges))
	}
	return "Challenge"
}

// drawQuizTask draws a quiz's number, chapter and task.
func drawQuizTask(b *ui.Builder, m *app.Model, s *game.Mode) {
	key := "task." + strconv.Itoa(m.Session.Generation) // Each challenge gets a new element; see data-page.
	b.AddGroup(key, nil, func() {
		b.Add(ui.RootTask, key, "div", "data-page", ui.When(s.FollowsChallenge, "yes"), "data-testid", "challenge")
		head := b.Add(key, key+".head", "p", "class", "head")
		b.Text(head, key+".kind", "strong", describeKind(m, s), "data-testid", "challenge-number")
		if chapter := m.Course.Challenge(m.Challenges.Source().Name).Chapter; chapter != "" && s.Result == nil {
			b.Text(head, key+".chapter", "span", chapter, "class", "chapter")
		}
		if s.Challenge.Title != "" {
			b.Text(head, key+".title", "span", s.Challenge.Title, "data-testid", "challenge-title")
		}
		task, who := quizTask(s)
		if who != "" {
			b.Text(head, key+".who", "span", who, "class", "chapter")
		}
		if m.Appearance.Presenting {
			b.ActionButton(head, m, action.TogglePresenting, "Leave (Esc)")
		} else {
			b.Text(head, key+".all", "button", "All challenges", "type", "button", "data-act", string(action.Challenges), "data-testid", "challenge-all")
		}
		b.Text(key, key+".text", "h2", task, "class", ui.When(ui.ShownLength(task) > taskLengthLong, "long"), "data-testid", "challenge-task",
			"tabindex", "-1", "data-focus", focusAt(s, game.FocusTask))
	})
}

// taskLengthLong is the length above which the task of a quiz gets a smaller font.
const taskLengthLong = 80

// iconUndo is an SVG path in a 16 by 16 view box, like IconArrow.
const iconUndo = "M6 2 2.5 5.5 6 9 M3 5.5h7a4 4 0 0 1 0 8H7"

// focusAt returns the value of the data-focus attribute for the element at place. The value changes whenever the mode
// asks to focus that element.
func focusAt(s *game.Mode, place game.FocusPlace) string {
	return ui.When(s.Focus.Place == place, strconv.Itoa(s.Focus.Count))
}

// drawChallengeKeys fills the help's list of keyboard shortcuts: first the keys of game.Mode, then those of the enabled
// actions.
func drawChallengeKeys(b *ui.Builder, m *app.Model, list string) {
	for _, row := range []struct {
		key  string
		does say.Text
	}{
		{"Tab", "Go to the next row, node or message"},
		{"n", "Open the moves of the next message"},
		{"Enter", "Open its moves, and make one"},
		{say.Text("Left or z"), "Undo"},  // Translators: Left and Right are the arrow keys.
		{say.Text("Right or y"), "Redo"}, // Translators: Left and Right are the arrow keys.
		{"Home", "Start again"},
		{"m", "Go to the possible moves"},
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

// isPlaying reports whether the player can make a move.
func isPlaying(s *game.Mode) bool { return len(s.Rows) > 0 }
