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
	game "glassraft/wasm/mode/challenge"
	"glassraft/wasm/ui"
)

// drawTick draws a status icon, such as a goal's. state is "won", "holds", "lost", or "" if it is still undecided.
func drawTick(b *ui.Builder, parent, key, state string) {
	b.Add(parent, key, "span", "class", strings.TrimSpace("tick "+state))
	if state != "" {
		b.LineIcon(key, ui.Either(state == "lost", ui.IconCross, ui.IconCheck))
	}
}

// drawGoals draws each goal with its status, and the move that reached or broke it. Goals must be reached in order, so
// the remaining ones are numbered.
func drawGoals(b *ui.Builder, parent string, s *game.Mode) {
	a := s.Shown()
	list := b.Add(parent, "challenge.goals", "ul", "class", "wants")
	toReach := slices.DeleteFunc(slices.Clone(a.Goals), func(g challenge.Goal) bool { return g.Keep })
	number, isBlocked := 0, false
	for i, g := range a.Goals {
		if !g.Keep {
			number++
		}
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
			note, isBlocked = ui.Either(isBlocked, say.Text("after the goal before it"), say.Text("not yet")), true
		}
		key := b.Add(list, "challenge.goal."+strconv.Itoa(i), "li", "data-testid", "challenge-goal", "data-state", state)
		drawTick(b, key, key+".tick", state)
		if state == "" && len(toReach) > 1 {
			b.Text(key+".tick", key+".number", "small", strconv.Itoa(number)+" ", "title", "The goals count in this order")
		}
		text := b.Add(key, key+".what", "span", "class", "what")
		b.Text(text, key+".text", "span", ui.Spaced(g.Text))
		if s.Result != nil && !s.Result.Genuine { // The goal's text may have been faked, so show the real condition.
			b.Text(text, key+".condition", "code", g.Condition.String()+" ")
		}
		b.Text(key, key+".note", "span", note, "class", ui.Either(state == "lost", "note", "aside"))
	}
}

// drawFaults says which rules of Raft are off, and whether the driver is broken.
func drawFaults(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	off := m.Session.RulesOff()
	for _, rule := range core.AllRules() {
		key := "challenge.rule." + rule.String()
		switch {
		case off.Has(rule):
			drawLead(b, parent, key, "rule", "challenge-rule", say.Fill("The rule “{rule}” is switched off.", rule.Title()), say.Fill("Here, {clause}.", rule.Without()))
		case s.Replay.Rules.Has(rule):
			drawLead(b, parent, key, "rule mended", "challenge-rule", say.Fill("The rule “{rule}” is on again.", rule.Title()), say.Fill("In Raft, {clause}.", rule.Says()))
		}
	}
	if breaks := m.Commands.DriverBreaks(); len(breaks) > 0 {
		drawLead(b, parent, "challenge.breaks", "rule", "challenge-rule", "The driver is broken on purpose:", ui.WithFullStop(say.Commas(breaks)))
	}
}

// violatedNames returns the names of the violated safety properties, those of the Raft paper first. If a node has voted
// twice, it omits Monotonic Term, because that name would wrongly suggest that a term decreased.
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

// drawLead draws a paragraph that consists of lead in bold, followed by rest. pairs holds the names and values of
// additional attributes.
func drawLead(b *ui.Builder, parent, key, class, testID string, lead, rest say.Text, pairs ...string) {
	b.Add(parent, key, "p", append(pairs, "class", class, "data-testid", testID)...)
	if lead != "" {
		b.Text(key, key+".lead", "strong", ui.Spaced(lead))
	}
	if rest != "" {
		b.Text(key, key+".rest", "span", rest)
	}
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
		"data-testid", cmp.Or(testID, string(id)), "title", a.Help, "aria-disabled", ui.When(!a.Enabled(), "true"),
		"data-focus", focusAt(s, game.FocusOutcome))
}
