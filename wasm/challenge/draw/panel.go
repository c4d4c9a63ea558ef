package draw

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/check"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	game "glassraft/wasm/challenge"
	"glassraft/wasm/panels"
	"glassraft/wasm/ui"
)

// drawChallengePanel draws the panel beside the stage: the goals, and below them whatever the player can read or do next.
func drawChallengePanel(b *ui.Builder, m *app.Model, s *game.Mode) {
	b.AddGroup("challenge.top", nil, func() {
		top := b.Add(ui.RootChallengePanel, "challenge.top", "div", "class", "top")
		drawVerdict(b, top, s)
		drawGoals(b, top, s)
		drawFaults(b, top, m, s)
	})
	if moves := s.MovesOf(panels.Selection{}); len(moves) > 0 && !s.Claiming { // They come before the texts, so that they stay in place.
		b.AddGroup("challenge.whole", nil, func() {
			drawMoveButtons(b, m, ui.RootChallengePanel, "challenge.whole", "buttons whole", "Moves of the whole cluster", moves, focusAt(s, game.FocusPanel))
		})
	}
	isSolved := s.Replay.Kind == game.NoReplay && s.Shown().Verdict() == challenge.Solved
	b.AddGroup("challenge.status", nil, func() { // A phone keeps it in view.
		status := b.Add(ui.RootChallengePanel, "challenge.status", "div", "class", "standing"+ui.When(hasWon(s), " solved"), "data-testid", "challenge-status")
		if !s.Claiming {
			drawMeter(b, status, m, s)
		}
		drawSummary(b, status, s, isSolved)
	})
	b.AddGroup("challenge.body", nil, func() {
		body := b.Add(ui.RootChallengePanel, "challenge.body", "div", "class", "body")
		drawViolations(b, body, m)
		switch {
		case s.Replay.Kind != game.NoReplay:
			drawReplay(b, body, m, s)
		case s.Result != nil:
			drawCheckedResult(b, body, m, s)
		case isSolved:
			drawSolved(b, body, m, s)
		case s.Claiming:
			drawReasons(b, body, m, s)
		default:
			drawChoices(b, body, m, s)
		}
	})
	if isHandingIn(m, s) {
		b.AddGroup("challenge.result", [4]any{s.Shown(), m.Challenges.Player, s.Copied, s.Focus}, func() {
			drawOwnResult(b, ui.RootChallengePanel, "challenge.result", m)
		})
	}
}

// drawVerdict draws the heading of the goals, which says how the attempt has ended.
func drawVerdict(b *ui.Builder, parent string, s *game.Mode) {
	a, text, class := s.Shown(), say.Text(ui.Either(len(s.Challenge.Goals) > 1, "Goals", "Goal")), ""
	switch verdict := a.Verdict(); {
	case s.Replay.Kind == game.BestSolution:
		text = "The best known solution"
	case s.Replay.Kind == game.WithRules:
		text = ui.Either(s.Replay.Rules != 0, "The same moves, with the rule on", "The same moves, with a correct driver")
	case verdict == challenge.Solved:
		text, class = solvedHeading(s, ui.Either(s.Challenge.IsImpossible() && !a.Goals.Met(), "Right: it can’t be done", "Solved"))
	case s.Result != nil && a.Count == len(s.Steps())-1:
		text, class = "Not solved", "lost"
	}
	key := b.Add(parent, "challenge.verdict", "h3", "class", class, "aria-live", "polite", "tabindex", "-1",
		"data-focus", focusAt(s, game.FocusVerdict), "data-testid", "challenge-verdict")
	if class != "" {
		drawTick(b, key, key+"."+class, class)
	}
	b.Text(key, key+".text", "span", text)
}

// drawTick draws the mark of a goal: "won", "holds", "lost", or "" for one that is still open.
func drawTick(b *ui.Builder, parent, key, state string) {
	b.Add(parent, key, "span", "class", strings.TrimSpace("tick "+state))
	if state != "" {
		b.LineIcon(key, ui.Either(state == "lost", iconCross, ui.IconCheck))
	}
}

// drawGoals draws each goal with its mark, and the move that reached or broke it.
func drawGoals(b *ui.Builder, parent string, s *game.Mode) {
	a := s.Shown()
	list := b.Add(parent, "challenge.goals", "ul", "class", "wants")
	for i, g := range a.Goals {
		// Translators: this and the next few texts are notes on the state of a challenge's goal.
		state, note := "", say.Text(ui.Either(g.Move == 0, "at the start", say.Fill("move {number}", g.Move)))
		switch {
		case g.Keep && g.Decided:
			state, note = "lost", ui.Either(g.Move == 0, "broken at the start", say.Fill("broken in move {number}", g.Move))
		case g.Keep:
			state, note = "holds", ui.Either(a.Goals.Met(), "kept", "true so far")
		case g.Decided:
			state = "won"
		default:
			note = "not yet"
		}
		key := b.Add(list, "challenge.goal."+strconv.Itoa(i), "li", "data-testid", "challenge-goal", "data-state", state)
		drawTick(b, key, key+".tick", state)
		text := b.Add(key, key+".what", "span", "class", "what")
		b.Text(text, key+".text", "span", ui.Spaced(g.Text))
		if s.Result != nil && !s.Result.Genuine { // Its words may say anything.
			b.Text(text, key+".condition", "code", g.Condition.String()+" ")
		}
		b.Text(key, key+".note", "span", note, "class", ui.Either(state == "", "aside", "note"))
	}
}

// drawFaults says which rules of Raft are off, and whether the driver is broken.
func drawFaults(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	off := m.Session.RulesOff()
	for _, rule := range core.AllRules() {
		key := "challenge.rule." + rule.String()
		switch {
		case off.Has(rule):
			drawLead(b, parent, key, "fault", "challenge-rule", say.Fill("Rule off: {rule}.", rule.Title()), say.Fill("Here, {clause}.", rule.Without()))
		case s.Replay.Rules.Has(rule):
			drawLead(b, parent, key, "fault mended", "challenge-rule", say.Fill("Rule on: {rule}.", rule.Title()), say.Fill("In Raft, {clause}.", rule.Says()))
		}
	}
	if breaks := m.Commands.DriverBreaks(); len(breaks) > 0 {
		drawLead(b, parent, "challenge.breaks", "fault", "challenge-rule", "The driver is broken on purpose:", ui.WithFullStop(say.Commas(breaks)))
	}
}

// violatedNames returns the names of the violated safety properties, those of the Raft paper first. It leaves out Monotonic Term
// after a second vote, since that name suggests that a term went back.
func violatedNames(m *app.Model) (names []string) {
	for _, p := range m.Session.Checks().Properties() {
		if p == check.MonotonicTerm && doubleVoter(m) != 0 {
			continue
		}
		violates := func(v check.Violation) bool { return v.Property == p }
		if slices.ContainsFunc(m.Session.Checks().Violations(), violates) {
			names = append(names, p.String())
		}
	}
	return names
}

// doubleVoter returns the first node that has voted twice in a term, or 0.
func doubleVoter(m *app.Model) core.NodeID {
	for _, v := range m.Session.Checks().Violations() {
		if v.Vote == check.VoteChangedInMemory {
			return v.Nodes[0]
		}
	}
	return 0
}

// drawViolations names the safety properties that the moves have broken.
func drawViolations(b *ui.Builder, parent string, m *app.Model) {
	if names := violatedNames(m); len(names) > 0 {
		drawLead(b, parent, "challenge.violated", "fault", "challenge-violated", "Violated:", ui.WithFullStop(say.Commas(names)))
	}
}

// drawLead draws a paragraph that begins in bold.
func drawLead(b *ui.Builder, parent, key, class, testID string, lead, rest say.Text) {
	b.Add(parent, key, "p", "class", class, "data-testid", testID)
	if lead != "" {
		b.Text(key, key+".lead", "strong", ui.Spaced(lead))
	}
	if rest != "" {
		b.Text(key, key+".rest", "span", rest)
	}
}

// drawMeter draws the number of moves, against the budget and the best known solution.
func drawMeter(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	count, best, budget := s.Shown().Count, m.Challenges.Best(), s.Challenge.Budget
	row := b.Add(parent, "challenge.meter", "p", "class", "meter")
	if hasWon(s) { // On a phone, this stands in for the heading, which would push the stage down.
		b.Text(row, "challenge.won", "strong", "✓ Solved", "class", "won", "aria-hidden", "true")
	}
	made := say.Count(count, "{n} move", "{n} moves")
	if budget > 0 {
		made = say.Count(budget, "{made} of {n} move", "{made} of {n} moves", count)
	}
	b.Text(row, "challenge.count", "strong", ui.Spaced(made), "data-testid", "challenge-count")
	end := float64(cmp.Or(budget, max(count+1, best+best/4+1, 5)))
	percent := func(n int) string { return ui.Coord(min(float64(n)/end, 1)*100) + "%" }
	bar := b.Add(row, "challenge.bar", "svg:svg", "aria-hidden", "true")
	b.Add(bar, "challenge.bar.all", "svg:rect", "y", "6", "width", "100%", "height", "8", "rx", "4", "class", "all")
	b.Add(bar, "challenge.bar.used", "svg:rect", "y", "6", "width", percent(count), "height", "8", "rx", "4", "class", "used")
	if best > 0 {
		b.Add(bar, "challenge.bar.best", "svg:rect", "x", percent(best), "width", "5", "height", "20", "class", "best")
		b.Text(row, "challenge.best", "span", say.Fill("best known: {moves}", best), "class", "note", "data-testid", "challenge-best")
	}
}

// drawSummary draws what the last move did. The region stays while it is empty, so that screen readers announce its changes.
func drawSummary(b *ui.Builder, parent string, s *game.Mode, isSolved bool) {
	region := b.Add(parent, "challenge.summary", "div", "class", "outcome", "aria-live", "polite")
	a := s.Shown()
	if s.Claiming {
		return
	}
	if s.Summary.Sentence != "" && !(isSolved && s.IsOwn() && s.Challenge.Teaches != "") {
		lead, class := say.Sentences(s.Summary.Earlier...), "box"
		news := say.Sentences(s.Summary.News...)
		if s.Replay.Kind == game.WithRules && a.Count == s.Replay.Stop {
			lead, class = say.Text(ui.Either(s.Replay.Rules != 0, "Here the rule stops you.", "Here a correct driver differs.")), "box good"
			news = ""
		}
		drawLead(b, region, "challenge.said", class, "challenge-told", lead, say.Shown(s.Summary.Sentence)+ui.When(news != "", " "))
		if news != "" {
			b.Text("challenge.said", "challenge.said.news", "strong", news)
		}
	}
	if !s.IsOwn() {
		return
	}
	switch verdict := a.Verdict(); {
	case verdict == challenge.Broken:
		i := slices.IndexFunc(a.Goals, func(g challenge.Goal) bool { return g.Keep && g.Decided })
		drawLead(b, region, "challenge.stuck", "box bad", "challenge-stuck", "That broke a goal.", say.Fill("“{goal}” must stay true.", a.Goals[i].Text))
	case verdict == challenge.OutOfMoves:
		drawLead(b, region, "challenge.stuck", "box bad", "challenge-stuck", "You are out of moves.", "Go back, and try another way.")
	case verdict == challenge.Open && len(s.Moves) == 0:
		drawLead(b, region, "challenge.stuck", "box bad", "challenge-stuck", "No move is left.", "Go back, and try another way.")
	}
}

// drawChoices draws what the player can do while the challenge is not solved.
func drawChoices(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	if len(s.Moves) == 0 {
		row := b.Add(parent, "challenge.back", "div", "class", "buttons")
		if n := s.LosingMove(); n > 0 {
			label := say.Fill("Go back to before move {number}", n)
			drawMainButton(b, row, m, s, action.GoToMove, strconv.Itoa(n-1), label, "challenge-go-back")
		} else {
			drawMainButton(b, row, m, s, action.UndoMove, "", "Undo the last move", "challenge-undo")
		}
		b.Text(row, "challenge.restart", "button", "Start again", "type", "button", "data-act", string(action.RestartChallenge))
	} else {
		b.Text(parent, "challenge.how", "p", s.Instruction(), "class", "how", "data-testid", "challenge-instruction")
	}
	drawHints(b, parent, m, s)
	drawMoreChoices(b, parent, m, s)
	drawShortcuts(b, parent, len(m.Session.Frame.Nodes))
}

// drawHints draws the hints so far, and the buttons for the next one and for the answer that the challenge is impossible.
func drawHints(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	hints := b.Add(parent, "challenge.hints", "div", "class", "outcome", "aria-live", "polite", "data-in-view", ui.When(s.Focus.Place == game.FocusHints, strconv.Itoa(s.Hints)))
	for i, hint := range s.Challenge.Hints[:s.Hints] {
		key := "challenge.hint." + strconv.Itoa(i)
		drawLead(b, hints, key, "tip", "challenge-hint-text", say.Fill("Hint {number} of {total}.", i+1, len(s.Challenge.Hints)), hint)
	}
	row := b.Add(parent, "challenge.help", "div", "class", "buttons help")
	if len(s.Challenge.Hints) > 0 {
		b.ActionButton(row, m, action.ShowHint, ui.When(s.Hints > 0 && s.Hints < len(s.Challenge.Hints), "Next hint"))
	}
	a, _ := m.Dispatcher.ByID(action.ToggleReasons)
	claim := b.Add(row, "challenge.claim", "button", "type", "button", "data-act", string(a.ID), "data-testid", string(a.ID), "title", a.Help, "data-focus", focusAt(s, game.FocusClaim))
	b.Text(claim, "challenge.claim.long", "span", a.Label, "class", "long")
	b.Text(claim, "challenge.claim.short", "span", "Impossible …", "class", "short")
}

// drawMoreChoices draws the links below the hints, and the list of all possible moves if it is open.
func drawMoreChoices(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	more := b.Add(parent, "challenge.more", "div", "class", "buttons links")
	a, _ := m.Dispatcher.ByID(action.ToggleMoveList)
	b.Text(more, "challenge.list-button", "button", say.Fill("All possible moves ({count})", len(s.Moves)), "type", "button", "data-act", string(a.ID), "data-testid", string(a.ID),
		"title", a.Help, "aria-expanded", strconv.FormatBool(s.Listing), "data-focus", focusAt(s, game.FocusListButton))
	nextLinks := m.Course.NextLinks(m.Challenges.Source().Name)
	if len(nextLinks) > 0 && nextLinks[0].ID == action.OpenLesson {
		b.Text(more, "challenge.skip", "button", "Skip to the next lesson", "type", "button", "data-act", string(nextLinks[0].ID), "data-arg", nextLinks[0].Arg, "data-testid", "challenge-skip")
	}
	if s.Shown().Count > 0 {
		drawHandIn(b, more, m, s, "")
	}
	if s.Listing && len(s.Moves) > 0 {
		drawMoveButtons(b, m, parent, "challenge.list", "options", "All possible moves", s.Moves, focusAt(s, game.FocusList))
	}
}

// drawShortcuts draws the keys with which a challenge can be played.
func drawShortcuts(b *ui.Builder, parent string, nodes int) {
	shortcuts := []struct {
		key  string
		does say.Text
	}{
		{"1–" + strconv.Itoa(min(nodes, 9)), "node"},
		{"N", "next message"},
		{"Tab", "next button"},
		{"Enter", "move"},
		{"Z", "undo"},
	}
	keys := b.Add(parent, "challenge.keys", "p", "class", "how shortcuts", "data-testid", "challenge-keys")
	for _, row := range shortcuts {
		key := b.Add(keys, keys+"."+row.does, "span")
		b.Text(key, key+".key", "kbd", row.key)
		b.Text(key, key+".does", "span", " "+ui.Spaced(row.does))
	}
}

// drawMoveButtons draws moves as buttons with their whole words. The first one can get the focus.
func drawMoveButtons(
	b *ui.Builder,
	m *app.Model,
	parent, key, class string,
	name say.Text,
	moves []challenge.Move,
	focus string,
) {
	b.Add(parent, key, "div", "class", class, "role", "group", "aria-label", name)
	for i, move := range moves {
		words := move.Words
		if v, ok := m.Session.Frame.Message(move.Message); ok {
			words = ui.WithDetail(words, ui.Commas(v.Brief, ui.When(v.Term > 0, ui.TermText(v.Term))))
		}
		b.Text(key, key+"."+strconv.Itoa(i), "button", withUsesLeft(words, move),
			"type", "button",
			"data-act", string(action.MakeMove),
			"data-arg", move.Text,
			"data-testid", "challenge-move",
			"data-focus", ui.When(i == 0, focus))
	}
}

// withUsesLeft adds to the label of a move that has a limit how often it can still be made.
func withUsesLeft(label string, move challenge.Move) string {
	return ui.Either(move.Left > 0, say.Count(move.Left, "{move} ({n} left)", "{move} ({n} left)", label), label)
}

// drawMainButton draws the button that gets the focus when an attempt has ended or a replay begins.
func drawMainButton(
	b *ui.Builder,
	parent string,
	m *app.Model,
	s *game.Mode,
	id action.ID,
	arg string,
	label say.Text,
	testID string,
) {
	a, _ := m.Dispatcher.ByID(id)
	b.Text(parent, "challenge.main", "button", cmp.Or(label, a.Label), "type", "button", "class", "primary", "data-act", string(id), "data-arg", arg,
		"data-testid", cmp.Or(testID, string(id)), "title", a.Help, "data-focus", focusAt(s, game.FocusOutcome))
}

// drawReasons draws the reasons that continue "This is impossible because", and what is wrong with the one that was checked.
func drawReasons(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	b.Text(parent, "challenge.because", "h3", "This is impossible because …", "id", "because", "class", "because")
	list := b.Add(parent, "challenge.reasons", "div", "class", "options reasons", "role", "group", "aria-labelledby", "because")
	for i, reason := range s.Challenge.Reasons {
		n := strconv.Itoa(i)
		b.Text(list, "challenge.reason."+n, "button", reason.Text, "type", "button", "data-act", string(action.ChooseReason), "data-arg", n, "data-testid", "challenge-reason",
			"aria-pressed", strconv.FormatBool(i == s.Reason), "data-focus", ui.When(i == 0, focusAt(s, game.FocusReasons)))
	}
	answer := b.Add(parent, "challenge.answer", "div", "class", "outcome", "aria-live", "polite")
	if s.Refuted { // Without a reply of its own, the reason may be true. The words must not tell whether another one is right.
		drawLead(b, answer, "challenge.refuted", "box bad", "challenge-refuted", "Not convincing.",
			cmp.Or(s.Challenge.Reasons[s.Reason].Why, "Keep trying, or look for another reason."))
	}
	row := b.Add(parent, "challenge.check", "div", "class", "buttons check", "data-in-view", ui.Either(s.Refuted, "refuted", "open"))
	b.ActionButton(row, m, action.CheckReason, "")
	b.ActionButton(row, m, action.ToggleReasons, "Keep trying")
	b.Text(parent, "challenge.every", "p", "Every challenge offers this answer, and only some are impossible.", "class", "how")
}
