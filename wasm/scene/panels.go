package scene

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/panels"
	"glassraft/wasm/app/session"
)

// toast shows why the last action failed. It lies over the page, so that nothing moves.
func (b *builder) toast(m *app.Model) {
	if m.Notices.Error != "" && (m.Notices.Error != m.Commands.RequestError || m.Appearance.Presenting) { // The field for requests shows its own.
		b.in("error.text", m.Notices.Error, func() {
			b.text(RootError, "error.text", "p", m.Notices.Error, "class", "error", "role", "alert", "data-testid", "error")
		})
	}
}

// headline explains the current event at the top of the page. In a lesson, the lesson's text
// is there, and the explanation is in a panel.
func (b *builder) headline(m *app.Model) {
	if m.Lessons.HasLesson() {
		return
	}
	title := ""
	if m.Lessons.IsOpen() {
		title = m.Lessons.Player().Title()
	}
	b.in("headline.text", [3]any{m.Stamp(false), m.Navigation.OffersTour, title}, func() {
		b.add(RootHeadline, "headline.text", "div", "class", "words")
		head := b.add("headline.text", "headline.head", "div", "class", "head")
		if title != "" {
			b.text(head, "headline.run", "strong", title, "data-testid", "run")
		}
		if m.Logs.IsOpen() {
			b.text(head, "headline.event", "strong", cmp.Or(m.Logs.Clock(m.Session.WhyAt), "Before the logs"))
		} else {
			b.text(head, "headline.event", "strong", fmt.Sprintf("Event %d", m.Session.WhyAt)+when(m.Session.WhyAt != m.Session.Frame.Event, ", the last that matters"))
		}
		if m.Session.Why.Source != "" {
			b.text(head, "headline.source", "span", m.Session.Why.Source)
		}
		if m.Appearance.Presenting {
			b.act(head, m, action.TogglePresenting, "Leave (Esc)")
		}
		letters := explainedLetters(m)
		said := b.add("headline.text", "headline.said", "div", "class", "said"+when(letters > usualSizeMax, " long")+when(letters > usualWidthMax, " broad"))
		b.explanation(m, said)
		if m.Navigation.OffersTour {
			moves := b.add("headline.text", "headline.moves", "div", "class", "moves")
			a, _ := m.Actions.ByID(action.StartIntro)
			b.text(moves, "headline.tour", "button", a.Label, "type", "button", "class", "primary", "data-act", string(a.ID), "data-testid", string(a.ID), "title", a.Help)
		} else if m.Appearance.Presenting {
			moves := b.add("headline.text", "headline.moves", "div", "class", "moves")
			a, _ := m.Actions.ByID(action.Next)
			b.text(moves, "headline.next", "button", a.Label, "type", "button", "class", "primary", "data-act", string(a.ID), "data-testid", "present-next", "title", a.Help+keyHint(a.Key))
		}
	})
}

// usualSizeMax is how many letters of the headline fit in the usual size. Longer ones are set in a smaller size, and those
// above usualWidthMax in longer lines, too: in a low window, there is room for three.
const (
	usualSizeMax  = 150
	usualWidthMax = 280
)

// explainedLetters returns the length of what explanation draws.
func explainedLetters(m *app.Model) int {
	letters := utf8.RuneCountInString(m.Session.Why.Sentence)
	for _, v := range m.Session.Checks().Violations() {
		letters += utf8.RuneCountInString(v.Reason)
	}
	return letters
}

// explanation draws the sentence about the current event, and the violations.
func (b *builder) explanation(m *app.Model, parent string) {
	for i, v := range m.Session.Checks().Violations() { // One event can break a promise more than once.
		b.text(parent, fmt.Sprintf("%s.violation.%d", parent, i), "p", v.Property.String()+" is violated: "+v.Reason, "class", "error", "data-testid", "violation")
	}
	b.text(parent, parent+".sentence", "p", m.Session.Why.Sentence, "class", "sentence", "translate", when(m.Logs.IsOpen(), "no"), "data-testid", "why", "aria-live", when(!m.Session.Playing, "polite"))
}

// why shows in detail what the event did.
func (b *builder) why(m *app.Model) {
	b.in("why.text", m.Stamp(false), func() {
		b.add(RootWhy, "why.text", "div")
		if m.Lessons.HasLesson() {
			b.explanation(m, "why.text")
			source := fmt.Sprintf("event %d", m.Session.WhyAt)
			if m.Session.Why.Source != "" {
				source += " · " + m.Session.Why.Source
			}
			b.text("why.text", "why.source", "p", source, "class", "source")
		}
		if len(m.Session.Why.Changes) > 0 {
			b.changes(m)
		} else {
			b.text("why.text", "why.same", "p", "No node changed.", "class", "hint")
		}
	})
	if m.Session.Why.Raw != "" || len(m.Session.Why.Raft) > 0 {
		lines := m.Session.Why.Raft
		if m.Session.Why.Raw != "" {
			lines = append([]string{m.Session.Why.Raw}, lines...)
		}
		b.folded("why.raw", map[bool]string{true: "The line in the log", false: "What raft says"}[m.Logs.IsOpen()], strings.Join(lines, "\n"), "raft-lines")
	}
	if m.Session.Why.Ready != "" {
		b.folded("why.ready", "The Ready", strings.TrimSuffix(m.Session.Why.Ready, "\n"), "ready-lines")
	}
}

// folded shows a text that the user can unfold. It has a group of its own, so that it stays unfolded.
func (b *builder) folded(key, summary, text, testID string) {
	b.in(key, text, func() {
		b.add(RootWhy, key, "details", "class", "raw")
		b.text(key, key+".summary", "summary", summary)
		b.text(key, key+".lines", "pre", text, "data-testid", testID)
	})
}

func (b *builder) changes(m *app.Model) {
	const shownMax = 12
	changes := m.Session.Why.Changes
	dl := b.add("why.text", "why.changes", "dl", "class", "changes")
	for i, c := range changes[:min(len(changes), shownMax)] {
		key := fmt.Sprintf("why.change.%d", i)
		what := c.What
		if c.Node != 0 {
			what = nameOf(m, c.Node) + " " + c.What
		}
		b.text(dl, key, "dt", what)
		dd := b.add(dl, key+".values", "dd")
		b.text(dd, key+".was", "span", c.Before, "class", "was")
		b.text(dd, key+".arrow", "span", " → ", "class", "arrow")
		b.text(dd, key+".now", "span", c.After, "class", "now")
	}
	if more := len(changes) - shownMax; more > 0 {
		b.text("why.text", "why.more", "p", fmt.Sprintf("and %d more changes", more), "class", "source")
	}
}

// tabNames are the tabs in their order. On a phone the lesson, the logs and the timeline are
// tabs, too; on wider screens they have places of their own.
var tabNames = []struct{ id, label string }{
	{panels.TabReport, "Report"},
	{panels.TabLesson, "Lesson"},
	{panels.TabParts, "Parts"},
	{panels.TabClients, "Clients"},
	{panels.TabWhy, "Why"},
	{panels.TabLogs, "Logs"},
	{panels.TabNext, "Coming up"},
	{panels.TabInspector, "Inspector"},
	{panels.TabScript, "Script"},
	{panels.TabTimeline, "Timeline"},
}

// ofLogs are the tabs that say something about the logs of a real cluster.
var ofLogs = map[string]bool{panels.TabReport: true, panels.TabWhy: true, panels.TabInspector: true, panels.TabTimeline: true}

func (b *builder) tabs(m *app.Model) {
	lesson := m.Lessons.HasLesson()
	for _, t := range tabNames {
		if !lesson && (t.id == panels.TabLesson || t.id == panels.TabParts) || !m.Logs.IsOpen() && t.id == panels.TabReport || m.Logs.IsOpen() && !ofLogs[t.id] {
			continue
		}
		on := m.Panels.Tab == t.id
		if !lesson && t.id == panels.TabWhy { // The explanation is above the cluster.
			t.label = "What changed"
		}
		b.tab(RootTabs, "tab.", t.id, t.label, on)
		// A lesson has room for one panel below the logs. It is empty until the user opens one.
		if lesson && t.id != panels.TabLesson && t.id != panels.TabLogs {
			b.tab(RootLooks, "look.", t.id, t.label, on)
		}
	}
	if !lesson && !m.Logs.IsOpen() {
		b.in("tab.tall", m.Appearance.TallPanel, func() {
			a, _ := m.Actions.ByID(action.ToggleTallPanel)
			b.text(RootTabs, "tab.tall", "button", map[bool]string{true: "↓", false: "↑"}[m.Appearance.TallPanel], "type", "button", "class", "tab tall",
				"data-act", string(a.ID), "data-testid", string(a.ID), "title", a.Help, "aria-label", a.Label, "aria-pressed", fmt.Sprint(m.Appearance.TallPanel))
		})
	}
}

func (b *builder) tab(root, prefix, id, label string, on bool) {
	b.in(prefix+id, [2]any{on, label}, func() {
		b.text(root, prefix+id, "button", label, "type", "button", "class", "tab of-"+id,
			"aria-current", fmt.Sprint(on), "data-act", string(action.ShowTab), "data-arg", id, "data-testid", prefix+id, "data-in-view", when(on, "tab"))
	})
}

// choicesMax limits the list of choices. The others happen later, or can be found on the stage.
const choicesMax = 120

// next lists the events that can happen next.
func (b *builder) next(m *app.Model) {
	b.in("next.list", m.Stamp(true), func() {
		list := m.Session.Choices()
		chosen, _ := m.Session.Chosen()
		chosenID, moment := "choice-"+strconv.Itoa(chosen), strconv.Itoa(m.Session.Frame.Event)+" "
		b.add(RootNext, "next.list", "div", "class", "choices", "data-testid", "choices", "tabindex", "0",
			"role", "listbox", "aria-label", "What can happen next", "aria-activedescendant", when(chosen < min(len(list), choicesMax), chosenID))
		group, inside := "", ""
		for i, c := range list[:min(len(list), choicesMax)] {
			if c.Group != group {
				group = c.Group
				inside = b.add("next.list", "next.group."+group, "div", "role", "group", "aria-label", group)
				b.text(inside, "next."+group, "h3", group, "aria-hidden", "true")
			}
			event := c.Event.String()
			key := "event." + event
			b.add(inside, key, "div", "role", "option", "id", when(i == chosen, chosenID), "aria-selected", strconv.FormatBool(i == chosen),
				"class", "choice"+when(c.Auto, " auto")+when(c.Fault, " fault")+when(i == chosen && m.Session.Cursor() >= 0, " chosen"),
				"data-in-view", when(i == chosen && !m.Session.Playing, moment+event),
				"data-act", string(action.ChooseEvent), "data-arg", event, "data-testid", "choice",
				"title", when(c.Auto, "happens next unless you choose something else"))
			if c.Who != "" {
				b.text(key, "who."+key, "span", c.Who, "class", "who")
			}
			b.text(key, "what."+key, "span", c.What+when(c.Done && c.Group != session.GroupBefore, " · happened here before"), "class", "what")
			if !c.Fault {
				b.text(key, "wait."+key, "span", waitText(c.Wait), "class", "wait")
			}
		}
		if more := len(list) - choicesMax; more > 0 {
			b.text("next.list", "next.more", "p", fmt.Sprintf("and %d more", more), "class", "hint")
		}
		if len(list) == 0 {
			text := "Nothing more will happen on its own. Restart a node."
			if len(m.Session.Frame.Nodes) == 0 {
				text = "There are no nodes yet."
			}
			b.text("next.list", "next.nothing", "p", text, "class", "hint")
		}
	})
}

func waitText(t core.Time) string {
	if t == 0 {
		return "now"
	}
	return fmt.Sprintf("%.1f ms", float64(t)/float64(core.Millisecond))
}
