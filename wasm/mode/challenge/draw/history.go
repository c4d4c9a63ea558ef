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

const outOfReach say.Text = "After this move, the goal was out of reach."

// drawVerdict draws the heading of the possible moves, or says how the attempt has ended.
func drawVerdict(b *ui.Builder, parent string, s *game.Mode) {
	text, class := describeVerdict(s)
	heading := b.Add(parent, "challenge.verdict", "h3", "class", ui.Either(isPlaying(s), "instruction", class), "data-speak", "parts", "tabindex", "-1",
		"data-testid", "challenge-verdict", "data-focus", focusAt(s, game.FocusVerdict), "data-in-view", ui.When(hasWon(s) || s.IsDeadEnd(), "yes"))
	if class != "" {
		drawTick(b, heading, heading+"."+class, class)
	}
	b.Text(heading, heading+".text", "span", text)
}

// describeVerdict returns the text and the CSS class of drawVerdict's heading.
func describeVerdict(s *game.Mode) (text say.Text, class string) {
	a := s.Shown()
	switch verdict := a.Verdict(); {
	case s.Replay.Kind == game.BestSolution:
		return "The best known solution", ""
	case s.Replay.Kind == game.WithRules:
		return ui.Either(s.Replay.Rules != 0, "The same moves, with the rule on", "The same moves, with a correct driver"), ""
	case verdict == challenge.Solved:
		return solvedHeading(s, ui.Either(s.Challenge.IsImpossible() && !a.Goals.Met(), "Right: it can’t be done", "Solved"))
	case s.Result != nil && a.Count == len(s.Steps())-1:
		return "Not solved", "lost"
	case s.Result != nil:
		return "Moves", ""
	case verdict == challenge.Broken:
		return "Dead end: a goal is broken", ""
	case verdict == challenge.OutOfMoves:
		return "Dead end: you are out of moves", ""
	case s.IsDeadEnd():
		return "Dead end: no move is left", ""
	}
	return s.Instruction(), ""
}

// drawAnnouncement draws hidden text that makes screen readers announce what the shown move did.
func drawAnnouncement(b *ui.Builder, parent string, s *game.Mode) {
	at := s.Shown().Count
	news := b.Add(b.Add(parent, "challenge.news", "div", "class", "aside"), "challenge.news.region", "div", "class", "outcome", "data-speak", "parts")
	if outcome := s.Steps()[at].Outcome; outcome != "" {
		b.Text(news, "challenge.news."+strconv.Itoa(at), "p", outcome)
	}
}

// drawHistory draws each move with what it did. The moves after the shown one can be made again with a click.
func drawHistory(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	steps := s.Steps()[1:]
	if len(steps) == 0 {
		b.Text(parent, "challenge.unmoved", "p", "No moves yet.", "class", "how", "data-in-view", "yes")
		return
	}
	list := b.Add(parent, "challenge.made", "ul", "class", "made", "aria-label", "Moves so far")
	for _, step := range steps {
		drawMadeMove(b, list, m, s, step)
	}
}

func drawMadeMove(b *ui.Builder, list string, m *app.Model, s *game.Mode, step game.Step) {
	n, at, losing := strconv.Itoa(step.Count), s.Shown().Count, s.LosingMove()
	isShown, offersBack := step.Count == at, losing > 0 && losing <= at
	ruleIntervenes := s.Replay.Kind == game.WithRules && step.Count == s.Replay.Stop && at >= step.Count
	class := ""
	switch {
	case step.Count == losing:
		class = "losing"
	case ruleIntervenes:
		class = "stop"
	case step.Count > at || losing > 0 && step.Count > losing:
		class = "later"
	}
	// Scroll the current move into view, except at the end of an attempt, where the verdict should stay visible.
	isAtEnd := hasWon(s) || s.IsDeadEnd() || s.Result != nil && at == len(s.Steps())-1
	isInView := step.Count == max(at, 1) && !isAtEnd
	item := b.Add(list, "challenge.made."+n, "li", "class", class,
		"data-in-view", ui.When(isInView || isShown && ruleIntervenes, ui.Either(m.Appearance.Tools, "explained", "yes")))
	button := b.Add(item, item+".button", "button", "type", "button", "class", ui.When(isShown && at < len(s.Steps())-1, "shown"),
		"data-act", string(action.GoToMove), "data-arg", n, "data-testid", "challenge-step", "aria-current", ui.When(isShown, "step"))
	b.Text(button, item+".n", "span", n, "class", "n")
	b.Text(button, item+".words", "span", " "+say.Shown(step.Last.Words)+" ", "class", "words")
	if step.Outcome != "" {
		b.Text(button, item+".did", "span", step.Outcome, "class", "did", "data-testid", "challenge-did")
	}
	if isShown && (ruleIntervenes || m.Appearance.Tools) {
		drawExplanation(b, item, s, ruleIntervenes)
	}
	if step.Count == losing {
		b.Text(item, "challenge.losing", "p", outOfReach, "id", "out-of-reach", "class", "why", "data-testid", "challenge-losing")
	}
	if step.Count == losing && offersBack {
		b.Text(item, "challenge.go-back", "button", say.Fill("Go back to before move {number}", losing), "type", "button", "class", "primary",
			"data-act", string(action.GoToMove), "data-arg", strconv.Itoa(losing-1), "data-testid", "challenge-go-back",
			"aria-describedby", "out-of-reach", "data-focus", focusAt(s, game.FocusOutcome))
	}
}

// drawExplanation draws the sentences about the shown move. ruleIntervenes means that this is the first move of a
// replay that goes differently with the rules on.
func drawExplanation(b *ui.Builder, parent string, s *game.Mode, ruleIntervenes bool) {
	earlier, news := say.Sentences(s.Summary.Earlier...), say.Sentences(s.Summary.Later...)
	lead, text := "", say.Sentences(earlier, s.Summary.Sentence, news)
	if ruleIntervenes {
		lead = say.Text(ui.Either(s.Replay.Rules != 0, "Here the rule stops you.", "Here a correct driver differs."))
		text = s.Summary.Sentence
	}
	if text != "" {
		drawLead(b, parent, "challenge.said", "said"+ui.When(ruleIntervenes, " good"), "challenge-told", lead, text)
	}
}
