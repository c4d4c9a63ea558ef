package draw

import (
	"cmp"
	"strconv"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	game "glassraft/wasm/mode/challenge"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/ui"
)

// drawSolved draws what the solved challenge teaches, and the button for handing in. The button that continues is in
// the footer.
func drawSolved(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	a, c, best := s.Shown(), s.Challenge, m.Challenges.Best()
	if reason := s.Claimed(); reason != nil {
		drawLead(b, parent, "challenge.right", "tip", "challenge-right", say.Fill("It is impossible because {reason}", reason.Text), reason.Why)
	}
	if best > 0 && a.Count <= best {
		b.Text(parent, "challenge.praise", "p", ui.Either(a.Count < best, "That beats the best known solution.", "That matches the best known solution."), "class", "praise", "data-testid", "challenge-praise")
	}
	if c.Teaches != "" {
		lead, rest := ui.FirstSentence(c.Teaches)
		drawLead(b, parent, "challenge.teaches", "box", "challenge-teaches", lead, rest)
		if len(c.Sources) > 0 {
			b.Text("challenge.teaches", "challenge.sources", "span", " "+say.Shown(say.Fill("See {sources}.", ui.Semicolons(c.Sources...))), "class", "note")
		}
	}
	row := b.Add(parent, "challenge.next-links", "div", "class", "buttons")
	canContinue := replaysFirst(m, s) || len(m.Course.NextLinks(m.Challenges.Source().Name)) > 0
	drawHandIn(b, row, m, s, ui.When(!canContinue && !s.HandingIn, "primary"))
}

// replaysFirst reports whether the main button should offer the replay with every rule on, rather than the next
// challenge.
func replaysFirst(m *app.Model, s *game.Mode) bool {
	return ui.IsEnabled(m, action.ReplayWithRules) && !s.SawRules
}

// drawNextLinks draws buttons that open what follows a solved challenge in the course.
func drawNextLinks(b *ui.Builder, row string, links []course.NextLink) {
	for i, next := range links {
		b.Text(row, "challenge.next-link."+strconv.Itoa(i), "button", next.Label,
			"type", "button",
			"data-act", string(next.ID),
			"data-arg", next.Arg,
			"title", next.Title,
			"data-testid", "challenge-onward")
	}
}

// drawContinueButton draws the main button of a solved challenge, a replay or a result, if there is anything to
// continue with.
func drawContinueButton(b *ui.Builder, row string, m *app.Model, s *game.Mode) {
	at, last, r := s.Shown().Count, len(s.Steps())-1, s.Replay
	nextLinks := m.Course.NextLinks(m.Challenges.Source().Name)
	switch {
	case s.IsOwn() && replaysFirst(m, s):
		drawMainButton(b, row, m, s, action.ReplayWithRules, "", replayLabel(m), "")
	case r.Kind == game.WithRules && at < r.Stop:
		drawMainButton(b, row, m, s, action.GoToMove, strconv.Itoa(r.Stop), "Skip to where it stops you", "replay-next")
	case r.Kind == game.WithRules && at < last:
		drawMainButton(b, row, m, s, action.GoToMove, strconv.Itoa(last), "See how it ends", "replay-next")
	case at < last:
		drawMainButton(b, row, m, s, action.RedoMove, "", "Next move", "replay-next")
	case s.Result == nil && len(nextLinks) > 0:
		drawMainButton(b, row, m, s, nextLinks[0].ID, nextLinks[0].Arg, nextLinks[0].Label, "challenge-onward")
	case r.Kind != game.NoReplay:
		drawMainButton(b, row, m, s, action.EndReplay, "", endReplayLabel(s), "")
	case s.Result != nil && last > 0:
		drawMainButton(b, row, m, s, action.RestartChallenge, "", "Step through the moves", "replay-next")
	}
}

func endReplayLabel(s *game.Mode) say.Text {
	return ui.Either(s.Result == nil, "Back to your moves", "Back to the result")
}

// drawHandIn draws the button that opens and closes the form for handing in a result.
func drawHandIn(b *ui.Builder, row string, m *app.Model, s *game.Mode, class string) {
	a, _ := m.Dispatcher.ByID(action.HandIn)
	b.Text(row, row+".hand-in", "button", a.Label, "type", "button", "class", class, "data-act", string(a.ID), "data-testid", string(a.ID), "title", a.Help,
		"aria-expanded", strconv.FormatBool(s.HandingIn))
}

// isHandingIn reports whether the column shows the form for handing in a result. It doesn't while a dialog is open,
// because the Share dialog has the same form.
func isHandingIn(m *app.Model, s *game.Mode) bool {
	return s.HandingIn && s.IsOwn() && !s.Claiming && !m.Dialogs.IsOpen()
}

// replayLabel returns the label of action.ReplayWithRules.
func replayLabel(m *app.Model) say.Text {
	return ui.Either(m.Session.RulesOff() != 0, "Replay with the rule on", "Replay with a correct driver")
}

// drawReplay draws the outcome of a replay, and those buttons for leaving the replay that aren't in the footer.
func drawReplay(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	a, r, last := s.Shown(), s.Replay, len(s.Steps())-1
	if a.Count == last && r.Kind == game.WithRules {
		skipped := ui.When(r.Skipped > 0, say.Fill("{skipped} of your {total} moves can’t even be made.", r.Skipped, r.Skipped+last))
		drawLead(b, parent, "challenge.next", "tip", "challenge-replay-end",
			ui.Either(a.Verdict() == challenge.Solved, "These moves reach the goal in a correct Raft, too.", "In a correct Raft, these moves don’t reach the goal."), skipped,
			"data-in-view", "yes")
	}
	nextLinks := m.Course.NextLinks(m.Challenges.Source().Name)
	leadsOn := s.Result == nil && len(nextLinks) > 0
	if a.Count == last && !leadsOn {
		return
	}
	row := b.Add(parent, "challenge.replay", "div", "class", "buttons")
	if a.Count == last {
		drawNextLinks(b, row, nextLinks[1:])
	}
	b.ActionButton(row, m, action.EndReplay, endReplayLabel(s))
}

// drawOwnResult draws the form with which the player hands in the attempt.
func drawOwnResult(b *ui.Builder, parent, key string, m *app.Model) {
	a, address := m.Challenges.ToHandIn(), m.Challenges.ResultLink()
	main := action.CopyResult
	if address == "" {
		main = action.SaveResult
	}
	b.Add(parent, key, "div",
		"class", "handing",
		"data-in-view", ui.When(!m.Dialogs.IsOpen(), focusAt(m.Challenges.Mode(), game.FocusName)),
		"role", "group",
		"aria-label", "Your result")
	title := say.Text("Your result")
	if a.Verdict() != challenge.Solved {
		title = ui.Either(a.Challenge.Quiz != nil, "Your result, not solved", say.Count(a.Count, "Your result so far: {n} move, not solved", "Your result so far: {n} moves, not solved"))
	} else if m.Challenges.Attempt().Verdict() != challenge.Solved {
		title = "Your earlier solution"
	}
	b.Text(key, key+".title", "h3", title)
	row := b.Add(key, key+".who", "div", "class", "pair")
	name := b.Add(row, key+".label", "label")
	b.Text(name, key+".caption", "span", "Your name")
	b.Control(name, key+".name", "input", m.Challenges.Player,
		"type", "text",
		"data-input", game.PlayerField,
		"data-enter", string(main),
		"data-focus", ui.When(!m.Dialogs.IsOpen(), focusAt(m.Challenges.Mode(), game.FocusName)),
		"autofocus", ui.When(sharesResult(m) && m.Dialogs.IsOpen(), "autofocus"),
		"autocomplete", "name",
		"maxlength", "100",
		"aria-describedby", "name-warning",
		"data-testid", "result-name")
	isWarned := m.Challenges.LacksName() && m.Challenges.Mode().WarnedOfName
	b.ActionButton(row, m, action.SaveResult, ui.Either(isWarned, "Save anyway", "Save as a file"))
	drawNameWarning(b, key, m, isWarned)
	note := say.Text("It is too long for a link. Hand it in as a file.")
	if address != "" {
		row = b.Add(key, key+".where", "div", "class", "pair")
		b.Control(row, key+".link", "input", address, "type", "text", "readonly", "readonly", "aria-label", "Link to your result", "data-testid", "result-link")
		b.Text(row, key+".copy", "button", ui.Either(isWarned, "Copy anyway", "Copy the link"), "type", "button", "class", ui.When(!m.Dialogs.IsOpen() || sharesResult(m), "primary"),
			"data-act", string(main), "data-testid", string(main))
		note = ui.Either(m.Window.IsLocal(), "This page runs on your computer, so hand in the file, or the link as text.", "Whoever opens it sees your moves, played and checked again.")
	}
	b.Text(key, key+".note", "p", cmp.Or(m.Challenges.Mode().Copied, note), "class", "how", "role", "status", "data-testid", "result-state")
}

// drawNameWarning asks for a name if the result has none. It doesn't wait for a click on a button, because the player
// can also copy the link directly from its text field.
func drawNameWarning(b *ui.Builder, parent string, m *app.Model, isWarned bool) {
	text := ""
	switch {
	case isWarned:
		text = say.Text("This result has no name, so your teacher can’t tell that it is yours.")
	case m.Challenges.LacksName():
		text = say.Text("Type your name first, so that your teacher knows whose result this is.")
	}
	b.Text(parent, parent+".warning", "p", text, "id", "name-warning", "class", "how unnamed"+ui.When(isWarned, " warned"),
		"role", "status", "data-testid", "result-warning")
}

// solvedHeading returns the heading of a solved attempt, and its CSS class. won is the usual heading. A handed-in
// result gets that heading only if its copy of the challenge is known to be genuine.
func solvedHeading(s *game.Mode, won say.Text) (text say.Text, class string) {
	switch r := s.Result; {
	case r == nil || r.Genuine:
		return won, "won"
	case r.Differences != "":
		return "Doesn’t count", "lost"
	}
	return "Solves the challenge that came with it", ""
}

// drawCheckedResult draws how far a handed-in result can be trusted: whether its moves could be played, and whether its
// copy of the challenge is genuine.
func drawCheckedResult(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	r, c := s.Result, s.Challenge
	if r.Problem != "" {
		b.Text(parent, "challenge.problem", "p", r.Problem, "class", "box bad", "data-testid", "result-problem")
	}
	if a := s.Shown(); s.Claimed() != nil {
		b.Text(parent, "challenge.claimed", "p", a.Last.Words, "class", "tip", "data-testid", "result-claim")
	}
	class, lead, rest := "tip", say.Text("The moves were played and checked again."), say.Text("The challenge is the same as yours.")
	switch original := m.Course.Challenge(r.Original).Title; {
	case r.Differences != "" && r.Graded:
		class, lead = "box bad", "The challenge in this result was altered."
		rest = say.Fill("It differs in {parts}. You see its moves on the original.", r.Differences)
	case r.Differences != "":
		class, lead = "box bad", say.Fill("This is not the course’s challenge “{title}”.", original)
		rest = say.Fill("It differs in {parts}, and its code is {code}. If a teacher changed it, drop their file and this result on the page together.", r.Differences, c.Code())
	case !r.Genuine:
		class, lead = "fault", "Not compared with the teacher’s challenge."
		rest = say.Fill("The moves were played again, but against the result’s own copy of it, which has the code {code}. To compare the two, drop both files on this page together.", c.Code())
	case r.Original != "":
		rest = say.Fill("The challenge is the same as “{title}” in the course.", original)
	}
	drawLead(b, parent, "challenge.trust", class, "result-trust", lead, rest)
	if r.Graded {
		drawGradesNavigation(b, parent, m)
	}
	row := b.Add(parent, "challenge.next-links", "div", "class", "buttons")
	b.ActionButton(row, m, action.TryChallenge, "")
	if ui.IsEnabled(m, action.ReplayWithRules) {
		b.ActionButton(row, m, action.ReplayWithRules, replayLabel(m))
	}
}
