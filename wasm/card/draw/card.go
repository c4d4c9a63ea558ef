package draw

import (
	"slices"
	"strconv"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/card"
	"glassraft/wasm/subject"
	"glassraft/wasm/ui"
)

// marks has the class, the icon and the word of each verdict.
var marks = map[view.Verdict]struct {
	class, icon string
	word        say.Text
}{
	view.Passed:     {"yes", ui.IconCheck, "passed"},
	view.Failed:     {"no", ui.IconCross, "failed"},
	view.NotYet:     {"wait", ui.IconClock, "not enough yet"},
	view.NotReached: {"skip", "", "not reached"},
}

// Card draws the card of the decision that is shown, and the lists of voters.
func Card(b *ui.Builder, m *app.Model) {
	d := m.Cards.Shown()
	if d != nil {
		hasSource := ui.IsEnabled(m, action.CardSource)
		b.AddGroup("decision", [4]any{d, m.Cards.Unfolded, hasSource, b.Look.Topics.Logs}, func() {
			drawDecision(b, &m.Cards, hasSource)
		})
	}
	drawVoterLists(b, m.Session.Frame)
}

func drawDecision(b *ui.Builder, cards *card.Model, hasSource bool) {
	const key = "decision"
	d, unfolded := cards.Shown(), cards.Unfolded
	checks := d.Checks
	if !b.Look.Topics.Logs {
		checks = withoutLogChecks(checks)
	}
	b.Add(ui.RootCard, key, "div", "class", "decision"+ui.When(unfolded, " unfolded"), "role", "group",
		"aria-labelledby", "decision-title", "data-testid", key)
	head := b.Add(key, key+".head", "div", "class", "top")
	b.Text(head, key+".title", "strong", subject.Title(d), "id", "decision-title", "data-testid", "decision-title")
	fold := b.Add(head, key+".fold", "button", "type", "button", "class", "fold", "aria-expanded", strconv.FormatBool(unfolded),
		"data-act", string(action.UnfoldCard), "data-testid", "decision-fold")
	b.Text(fold, fold+".count", "span", say.Count(len(checks), "{n} check", "{n} checks"))
	b.LineIcon(fold, ui.IconDown)
	var heads [2]say.Text
	for i, c := range checks {
		r, rowKey := describe(d, c), key+"."+strconv.Itoa(i)
		if r.heads[0] != "" && (r.heads != heads || c.Decides) {
			class := "heads" + ui.When(c.Decides, " of-decider") + ui.When(r.heads == heads, " again")
			line := b.Add(key, rowKey+".heads", "div", "class", class, "aria-hidden", "true")
			b.Text(line, line+".left", "span", r.heads[0])
			b.Text(line, line+".right", "span", r.heads[1])
			heads = r.heads
		}
		drawCheck(b, rowKey, c, r, c.Decides && hasSource)
	}
}

// withoutLogChecks drops the comparisons of logs that stopped nothing, for a picture that has no logs.
func withoutLogChecks(checks []view.Check) []view.Check {
	kept := slices.DeleteFunc(slices.Clone(checks), func(c view.Check) bool {
		isIgnoredRule := c.Decides && c.RuleOff
		return (c.Kind == view.CheckLastTerm || c.Kind == view.CheckLength) && c.Verdict != view.Failed && !isIgnoredRule
	})
	if !slices.ContainsFunc(kept, func(c view.Check) bool { return c.Decides }) {
		kept[len(kept)-1].Decides = true
	}
	return kept
}

// drawCheck draws a check. As a button, it leads to the library's source.
func drawCheck(b *ui.Builder, key string, c view.Check, r row, isButton bool) {
	mark := marks[c.Verdict]
	if c.RuleOff {
		mark = marks[view.NotReached]
	}
	class := "test " + mark.class + ui.When(c.Decides, " decides") + ui.When(c.RuleOff, " off")
	pairs := []string{"class", class, "data-testid", ui.Either(c.Decides, "decision-decider", "decision-check")}
	if isButton {
		pairs = append(pairs, "type", "button", "data-act", string(action.CardSource), "title", "See the line of etcd/raft that decided")
	}
	b.Add("decision", key, ui.Either(isButton, "button", "div"), pairs...)
	b.Mark(key, mark.class, mark.icon, mark.word)
	words := b.Add(key, key+".words", "span", "class", "asks")
	b.Text(words, key+".question", "span", ui.Spaced(r.question))
	if r.note != "" {
		b.Text(words, key+".note", "small", ui.Spaced(r.note))
	}
	switch {
	case c.Tally != nil:
		drawVoters(b, key, c.Tally)
	case r.statement != "":
		b.Text(key, key+".statement", "span", r.statement, "class", "whole")
	default:
		drawValue(b, key, ".left", r.heads[0], r.left)
		b.Text(key, key+".sign", "span", " "+r.sign+" ", "class", "sign", "translate", "no")
		drawValue(b, key, ".right", r.heads[1], r.right)
	}
}

// drawValue draws a compared value. Screen readers also hear whose it is.
func drawValue(b *ui.Builder, parent, suffix string, head say.Text, v value) {
	b.Text(parent, parent+suffix, "span", v.text, "class", "value "+v.class,
		"role", "img", "aria-label", ui.Labelled(head, v.text))
}
