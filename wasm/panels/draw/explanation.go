package draw

import (
	"fmt"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/source"
	"glassraft/wasm/panels"
	"glassraft/wasm/ui"
)

// Headline explains the current event at the top of the column of words. In a lesson, the lesson's text takes that place, and
// the explanation is in a panel.
func Headline(b *ui.Builder, m *app.Model) {
	title := b.Look.Panels.RunTitle
	b.AddGroup("headline.text", [3]any{m.Stamp(false), m.Navigation.OffersIntro(), title}, func() {
		b.Add(ui.RootHeadline, "headline.text", "div", "class", "words")
		head := b.Add("headline.text", "headline.head", "div", "class", "head")
		if title != "" {
			b.Text(head, "headline.run", "strong", title, "class", "run", "data-testid", "run")
		}
		b.Text(head, "headline.event", "strong", momentName(b, m))
		if m.Session.Explanation.Source != "" {
			b.Text(head, "headline.source", "span", m.Session.Explanation.Source)
		}
		if m.Appearance.Presenting {
			b.ActionButton(head, m, action.TogglePresenting, "Leave (Esc)")
		}
		letters := ExplanationLength(m)
		body := b.Add("headline.text", "headline.said", "div",
			"class", "said"+ui.When(letters > HeadlineLengthLong, " long"))
		Explanation(b, m, body)
		if m.Navigation.OffersIntro() {
			buttons := b.Add("headline.text", "headline.moves", "div", "class", "moves")
			a, _ := m.Dispatcher.ByID(action.StartIntro)
			b.Text(buttons, "headline.tour", "button", a.Label, "type", "button", "class", "primary", "data-act", string(a.ID), "data-testid", string(a.ID), "title", a.Help)
		} else if m.Appearance.Presenting {
			buttons := b.Add("headline.text", "headline.moves", "div", "class", "moves")
			a, _ := m.Dispatcher.ByID(action.Next)
			b.Text(buttons, "headline.next", "button", a.Label, "type", "button", "class", "primary", "data-act", string(a.ID), "data-testid", "present-next", "title", ui.ActionTitle(a))
		}
	})
}

// momentName names the event that the headline explains.
func momentName(b *ui.Builder, m *app.Model) say.Text {
	switch event := m.Session.ExplainedEvent; {
	case b.Look.Panels.Moment != nil:
		return b.Look.Panels.Moment()
	case event == m.Session.Frame.Event:
		return say.Fill("Event {event}", event)
	default:
		return say.Fill("Event {event}, the latest change", event)
	}
}

// HeadlineLengthLong is the number of letters above which a headline gets smaller type.
const HeadlineLengthLong = 150

// ExplanationLength returns the number of letters that Explanation draws.
func ExplanationLength(m *app.Model) int {
	letters := ui.ShownLength(m.Session.Explanation.Sentence)
	for _, v := range m.Session.Checks().Violations() {
		letters += ui.ShownLength(v.Reason)
	}
	return letters
}

// Explanation draws the sentence about the current event, and the violations.
func Explanation(b *ui.Builder, m *app.Model, parent string) {
	for i, v := range m.Session.Checks().Violations() { // One event can violate a property more than once.
		b.Text(parent, fmt.Sprintf("%s.violation.%d", parent, i), "p", say.Fill("{property} is violated: {reason}", v.Property, v.Reason), "class", "error", "data-testid", "violation")
	}
	sentence, names := m.Session.Explanation.Sentence, ""
	if parent != "why.text" && !m.Session.Playing { // Next to the Why panel, the picture marks what the lesson's text names.
		names = ui.NamesIn(m, sentence)
	}
	b.Text(parent, parent+".sentence", "p", sentence,
		"class", "sentence",
		"data-names", names,
		"translate", ui.When(b.Look.Panels.Untranslated, "no"),
		"data-testid", "why",
		"aria-live", ui.When(!m.Session.Playing, "polite"))
}

// WhyPanel draws the details of the current event: its items of the story with their causes, the changes, raft's log lines and
// the way to the Ready.
func WhyPanel(b *ui.Builder, m *app.Model) {
	if m.Panels.Tab != panels.TabWhy {
		return
	}
	b.AddGroup("why.text", [2]any{m.Stamp(false), b.Look.Panels.WhyExplains}, func() {
		b.Add(ui.RootWhy, "why.text", "div")
		s, event := m.Session.Story(), m.Session.Frame.Event
		StoryTail(b, m, "why.text", s.CountUpTo(event)-s.CountUpTo(min(m.Session.ExplainedEvent, event)-1))
		if b.Look.Panels.WhyExplains {
			Explanation(b, m, "why.text")
			place := ui.Dotted(say.Fill("event {event}", m.Session.ExplainedEvent), m.Session.Explanation.Source)
			b.Text("why.text", "why.source", "p", place, "class", "source")
		} else { // On a phone, the panel covers the headline.
			b.Text("why.text", "why.covered", "p", m.Session.Explanation.Sentence, "class", "covered", "translate", ui.When(b.Look.Panels.Untranslated, "no"))
		}
		if len(m.Session.Explanation.Changes) > 0 {
			drawChanges(b, m)
		} else {
			b.Text("why.text", "why.same", "p", "No node changed.", "class", "hint")
		}
	})
	if m.Session.Explanation.Raw != "" || len(m.Session.Explanation.Raft) > 0 {
		lines := m.Session.Explanation.Raft
		if m.Session.Explanation.Raw != "" {
			lines = append([]string{m.Session.Explanation.Raw}, lines...)
		}
		drawCollapsible(b, "why.raw", b.Look.Panels.RawTitle, strings.Join(lines, "\n"), "raft-lines")
	}
	if m.Session.Explanation.Ready != "" {
		b.AddGroup("why.ready", true, func() {
			b.Text(ui.RootWhy, "why.ready", "button", "See the Ready as a picture", "type", "button", "class", "to-ready",
				"data-act", string(action.ShowSourceAt), "data-arg", source.AtReady, "data-testid", "why-ready")
		})
	}
}

// drawCollapsible draws a text that the user can expand. It is a group of its own, so that it stays expanded when the
// panel is redrawn.
func drawCollapsible(b *ui.Builder, key string, summary say.Text, text, testID string) {
	b.AddGroup(key, text, func() {
		b.Add(ui.RootWhy, key, "details", "class", "raw")
		b.Text(key, key+".summary", "summary", summary)
		b.Text(key, key+".lines", "pre", text, "data-testid", testID)
	})
}

// drawChanges lists the values that the current event changed, before and after.
func drawChanges(b *ui.Builder, m *app.Model) {
	const shownMax = 12
	changes := m.Session.Explanation.Changes
	dl := b.Add("why.text", "why.changes", "dl", "class", "changes")
	for i, c := range changes[:min(len(changes), shownMax)] {
		key := fmt.Sprintf("why.change.%d", i)
		what := c.What
		if c.Node != 0 {
			// Translators: names something of a node that has changed, as in "S1 term".
			what = say.Fill("{node} {field}", ui.NodeName(m, c.Node), c.What)
		}
		b.Text(dl, key, "dt", what)
		dd := b.Add(dl, key+".values", "dd")
		b.Text(dd, key+".was", "span", c.Before, "class", "was", "translate", ui.When(c.VerbatimBefore, "no"))
		b.Text(dd, key+".arrow", "span", " → ", "class", "arrow")
		b.Text(dd, key+".now", "span", c.After, "class", "now", "translate", ui.When(c.VerbatimAfter, "no"))
	}
	if more := len(changes) - shownMax; more > 0 {
		b.Text("why.text", "why.more", "p", say.Count(more, "and {n} more changes", "and {n} more changes"), "class", "source")
	}
}
