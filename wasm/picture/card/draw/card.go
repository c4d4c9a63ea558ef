package draw

import (
	"slices"
	"strconv"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/narration"
	"glassraft/wasm/ui"
)

var verdictMarks = map[view.Verdict]struct {
	class, icon string
	word        say.Text
}{
	view.Passed:     {"yes", ui.IconCheck, "passed"},
	view.Failed:     {"no", ui.IconCross, "failed"},
	view.NotYet:     {"wait", ui.IconClock, "not enough yet"},
	view.NotReached: {"skip", "", "not reached"},
}

const cardKey = "decision"

// cardStamp holds everything that the card is drawn from.
type cardStamp struct {
	decision, rival *view.Decision
	down            downNodes
	isCompact       bool // a stop's headline is shown above the card, in place of its title
	isTitleSaid     bool // the lesson's text begins with the card's title
	isUnfolded      bool
	hasSource       bool
	hasLogs         bool
}

// Card draws the card of the decision that is shown, and the lists of voters.
func Card(b *ui.Builder, m *app.Model) {
	if d := m.Cards.Shown(); d != nil {
		s := cardStamp{
			decision:    d,
			rival:       m.Cards.Rival(),
			down:        downIn(m.Session.Frame),
			isCompact:   m.Cards.Description() != nil && b.Look.Parts.Has(ui.PartHeadline),
			isTitleSaid: isSaid(b, narration.Title(d)),
			isUnfolded:  m.Cards.Unfolded,
			hasSource:   ui.IsEnabled(m, action.CardSource),
			hasLogs:     b.Look.Topics.Logs,
		}
		b.AddGroup(cardKey, s, func() { s.draw(b) })
	}
	drawVoterLists(b, m)
}

func (s cardStamp) draw(b *ui.Builder) {
	checks := s.checksOf(s.decision)
	b.Add(ui.RootCard, cardKey, "div", "class", "decision"+ui.When(s.isCompact, " compact")+ui.When(s.isUnfolded, " unfolded"), "role", "group",
		"aria-labelledby", "decision-title", "data-testid", cardKey)
	head := b.Add(cardKey, cardKey+".head", "div", "class", "top")
	b.Text(head, cardKey+".title", "strong", ui.Either(s.isTitleSaid, "Why", narration.Title(s.decision)), "id", "decision-title", "data-testid", "decision-title")
	fold := b.Add(head, cardKey+".fold", "button", "type", "button", "class", "fold", "aria-expanded", strconv.FormatBool(s.isUnfolded),
		"data-act", string(action.UnfoldCard), "data-testid", "decision-fold")
	b.Text(fold, fold+".count", "span", say.Count(len(checks), "{n} check", "{n} checks"))
	b.LineIcon(fold, ui.IconDown)
	s.drawChecks(b, cardKey, s.decision, checks)
	if s.rival != nil {
		s.drawChecks(b, cardKey+".rival", s.rival, s.checksOf(s.rival))
	}
}

func (s cardStamp) checksOf(d *view.Decision) []view.Check {
	checks := d.Checks
	if !s.hasLogs {
		checks = withoutLogChecks(checks)
	}
	if !s.isCompact {
		return checks
	}
	return slices.DeleteFunc(slices.Clone(checks), func(c view.Check) bool { return c.Verdict == view.NotReached && !c.Decides })
}

func (s cardStamp) drawChecks(b *ui.Builder, key string, d *view.Decision, checks []view.Check) {
	var heads [2]say.Text
	for i, c := range checks {
		r, rowKey := describe(d, c), key+"."+strconv.Itoa(i)
		if s.rival != nil && d.Kind == view.DecideElection {
			r.question = say.Sentences(say.Fill("Votes for {candidate}?", d.Node), ui.When(c.Tally.Joint, r.question))
		}
		needsHeads := r.headings[0] != "" && (r.headings != heads || c.Decides)
		if needsHeads && !s.isCompact {
			class := "heads" + ui.When(c.Decides, " of-decider") + ui.When(r.headings == heads, " again")
			line := b.Add(cardKey, rowKey+".heads", "div", "class", class, "aria-hidden", "true")
			b.Text(line, line+".left", "span", r.headings[0])
			b.Text(line, line+".right", "span", r.headings[1])
			heads = r.headings
		}
		s.drawCheck(b, rowKey, c, r, c.Decides && d == s.decision)
	}
}

// withoutLogChecks is for a picture that doesn't show the logs. It drops a voter's comparisons of logs, unless they
// failed, or decided the outcome because their rule is off.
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

// drawCheck draws one check. If isDecider is set, the check becomes a button that opens etcd/raft's source, where that
// is available. isDecider is set for the card's deciding check, but not for the rival's.
func (s cardStamp) drawCheck(b *ui.Builder, key string, c view.Check, r row, isDecider bool) {
	isButton := isDecider && s.hasSource
	mark := verdictMarks[c.Verdict]
	if c.RuleOff {
		mark = verdictMarks[view.NotReached]
	}
	class := "test " + mark.class + ui.When(c.Decides, " decides") + ui.When(c.RuleOff, " off")
	pairs := []string{"class", class, "data-testid", ui.Either(isDecider, "decision-decider", "decision-check")}
	if isButton {
		pairs = append(pairs, "type", "button", "data-act", string(action.CardSource), "title", "See the line of etcd/raft that decided")
	}
	b.Add(cardKey, key, ui.Either(isButton, "button", "div"), pairs...)
	b.StatusBadge(key, mark.class, mark.icon, mark.word)
	words := b.Add(key, key+".words", "span", "class", "asks")
	b.Text(words, key+".question", "span", ui.Spaced(r.question))
	if r.note != "" {
		b.Text(words, key+".note", "small", ui.Spaced(r.note), "data-names", countName(c.Tally))
	}
	switch {
	case c.Tally != nil:
		drawVoters(b, key, c.Tally, s.down)
	case r.statement != "":
		b.Text(key, key+".statement", "span", r.statement, "class", "whole")
	case !s.isCompact || c.Decides: // A compact card has no room to label the other values, and without labels they mislead.
		drawValue(b, key, ".left", r.headings[0], r.left, s.isCompact)
		b.Text(key, key+".sign", "span", " "+r.sign+" ", "class", "sign", "translate", "no")
		drawValue(b, key, ".right", r.headings[1], r.right, s.isCompact)
	}
}

// drawValue draws one of two compared values. Screen readers always get its heading, even if showsHead is false.
func drawValue(b *ui.Builder, parent, suffix string, head say.Text, v value, showsHead bool) {
	if showsHead {
		b.Text(parent, parent+suffix+".head", "span", head, "class", "whose", "aria-hidden", "true")
	}
	b.Text(parent, parent+suffix, "span", v.text, "class", "value "+v.class,
		"role", "img", "aria-label", ui.Labelled(head, v.text))
}
