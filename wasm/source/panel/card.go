package panel

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/reference"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/guide"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/vdom"
)

const (
	referenceTab = "figure-2" // the page's ID for the Figure 2 tab
	cardCallsMax = 8          // the most calls that a card links to; the tree has the others
)

// drawCard draws the card below the current line. It returns nil if there is nothing to say.
func (m *Model) drawCard(parent, key string) *vdom.Group {
	g, site := &vdom.Group{}, m.at.site
	card := g.Add(parent, key, "div", "class", "source-card", "data-testid", "source-card", "data-in-view", strconv.Itoa(m.moves))
	switch {
	case m.at.line != nil:
		drawConditions(g, card, m.at.line, isCutOff(m.at.line))
		m.drawCalls(g, card, m.at.line)
	case m.at.call == nil:
		if !m.browsing && m.event != nil && site.Kind.IsLine() {
			m.drawWhetherItRan(g, card, site)
		}
		if m.browsing {
			drawAnswer(g, card, site)
		}
		m.drawBrowseCard(g, card, site)
	}
	drawRules(g, card, site)
	if len(g.Elements) == 1 {
		return nil
	}
	return g
}

// isCutOff reports whether a panic or the recorder's step limit interrupted a line.
func isCutOff(line *calls.Line) bool {
	c := line.In
	return line == c.Lines[len(c.Lines)-1] && (c.Panic != "" || !c.Returned)
}

// conditionsOf returns the parts of a line's conditions.
func conditionsOf(line *probe.Site) (parts []*probe.Site) {
	for _, s := range line.File.Sites {
		if s.Parent == line && s.Kind == probe.Condition {
			parts = append(parts, s)
		}
	}
	return parts
}

// drawConditions draws each part of the line's conditions, including those that short-circuiting skipped.
func drawConditions(g *vdom.Group, card string, line *calls.Line, cutOff bool) {
	parts := conditionsOf(line.Site)
	if len(parts) == 0 {
		return
	}
	list := g.Add(card, card+".conditions", "ul", "class", "conditions")
	operators := operatorsOf(parts)
	for i, part := range parts {
		at := slices.IndexFunc(line.Conditions, func(c calls.Condition) bool { return c.Site == part })
		isInner := slices.ContainsFunc(parts[:i], func(outer *probe.Site) bool { return outer.To >= part.To })
		row := g.Add(list, fmt.Sprint(list, ".", i), "li", "class", strings.TrimSpace(when(at < 0, "skipped")+when(isInner, " inner")))
		about := g.Add(row, row+".about", "span", "class", "about-part")
		if slices.Contains(operators, "||") && operators[i] != "" {
			g.AddText(about, row+".joint", "code", operators[i], "class", "joint")
		}
		code := strings.Join(strings.Fields(part.Text()), " ")
		if meaning := guide.Meaning(part); meaning != "" {
			g.AddText(about, row+".meaning", "span", meaning)
			setCodeTitle(g, code)
		} else {
			g.AddText(about, row+".code", "code", code)
		}
		if at < 0 {
			// Translators: Said of a part of a condition in the code.
			g.AddText(row, row+".skipped", "span", either(cutOff, "no result", "not evaluated"))
			continue
		}
		c := line.Conditions[at]
		if comparison := guide.Comparison(c); comparison != "" {
			g.AddText(row, row+".values", "code", comparison, "class", "comparison")
		}
		g.AddText(row, row+".result", "b", strconv.FormatBool(c.Holds), "class", either(c.Holds, "holds", "fails"), "translate", "no")
	}
}

// operatorsOf returns the operator in front of each part of a condition: "&&", "||" or "".
func operatorsOf(parts []*probe.Site) []string {
	operators := make([]string, len(parts))
	for i, part := range parts[1:] {
		if before := parts[i]; before.To <= part.From {
			between := part.File.Text[before.To:part.From]
			if at := strings.IndexAny(between, "&|"); at >= 0 && at+1 < len(between) && between[at] == between[at+1] {
				operators[i+1] = between[at : at+2]
			}
		}
	}
	return operators
}

// drawCalls draws a button for each call that the line made, small ones included.
func (m *Model) drawCalls(g *vdom.Group, card string, line *calls.Line) {
	if len(line.Calls) == 0 {
		return
	}
	list := g.Add(card, card+".calls", "p", "class", "calls")
	// Translators: As in a debugger. The names of functions follow.
	g.AddText(list, list+".label", "span", "Step into:")
	for i, c := range line.Calls[:min(len(line.Calls), cardCallsMax)] {
		name := c.Function.ShortName()
		if len(c.Results) > 0 {
			name += " → " + valuesText(c.Results)
		}
		addButton(g, list, fmt.Sprint(list, ".", i), name, commandEnter, m.tree.callID(c), "class", "source-link", "translate", "no", "data-testid", "source-enter")
	}
}

func (m *Model) drawWhetherItRan(g *vdom.Group, card string, site *probe.Site) {
	switch {
	case m.runOf(site) != nil:
		addButton(g, card, card+".ran", "Show where this line ran in the event", commandRunOf, strconv.Itoa(site.ID), "class", "source-link")
	case m.event.Complete:
		g.AddText(card, card+".not-run", "p", "This line didn’t run in this event.", "data-testid", "source-not-run")
	}
}

// drawAnswer draws the question and answer from guide.Landmarks that belong to a line, if there are any.
func drawAnswer(g *vdom.Group, card string, site *probe.Site) {
	for _, l := range guide.Landmarks() {
		if l.Line == site {
			answer := g.Add(card, card+".answer", "p", "class", "answer", "data-testid", "source-answer")
			g.AddText(answer, answer+".question", "b", l.Question)
			g.AddText(answer, answer+".text", "span", l.Answer)
			return
		}
	}
}

// drawRules draws the rules of Figure 2 that a line implements.
func drawRules(g *vdom.Group, card string, site *probe.Site) {
	ids := guide.RulesAt(site)
	if len(ids) == 0 {
		return
	}
	for _, section := range reference.Sections() {
		for _, it := range section.Items {
			if !slices.Contains(ids, it.ID) {
				continue
			}
			rule := g.Add(card, card+".rule."+it.ID, "div", "class", "rule", "data-testid", "source-rule")
			about := g.Add(rule, rule+".about", "details", "open", "open")
			g.AddText(about, rule+".title", "summary", it.Title)
			g.AddText(rule, rule+".figure", "button", "Figure 2", "type", "button", "class", "source-link", "data-act", string(action.ShowTab), "data-arg", referenceTab)
			g.AddText(rule, rule+".lesson", "button", "Lesson", "title", "Open the lesson on this rule", "type", "button", "class", "source-link", "data-act", string(action.OpenLesson), "data-arg", it.Lesson)
			g.AddText(about, rule+".text", "p", it.Text)
			if it.ID == "persist" || it.ID == "apply" {
				g.AddText(about, rule+".driver", "p", "Only the driver can keep this rule: the library hands it the work.")
			}
		}
	}
}
