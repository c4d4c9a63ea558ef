package panel

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/guide"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/vdom"
)

// blockLines is the number of source lines whose rows share a parent element. When the card moves, the browser restyles
// all its siblings, which would take 150 ms if they were all the rows of raft.go.
const blockLines = 64

// block returns the key of a row's parent.
func (r *row) block() string { return Root + ".lines." + strconv.Itoa(r.first/blockLines) }

// drawFile draws the column with the listing, and returns the groups of its rows. The listing's element exists even
// without a file, so that it keeps the focus while the user moves between events.
func (m *Model) drawFile(g *vdom.Group, parent string, rows []listedRow) vdom.Scene {
	column := g.Add(parent, Root+".file", "div", "class", "source-file")
	if m.at.file != nil {
		m.drawFileHeader(g, column)
	}
	listing := g.Add(column, Root+".listing", "div", "class", "scroll source-listing", "role", "group", "aria-label", "Lines of the library", "tabindex", "0",
		"data-testid", "source-listing", "data-rows", ".source-lines > *", "data-source-home", "true", "data-focus", when(m.listing.focusRequests > 0, strconv.Itoa(m.listing.focusRequests)),
		"data-reveal", when(m.listing.revealRequests > 0, strconv.Itoa(m.listing.revealRequests)))
	if m.at.file == nil {
		g.AddText(listing, Root+".absence", "p", m.whyNoLine(), "class", "source-absence", "data-testid", "source-absence")
	} else {
		// When the function or the file changes, scroll to its top first, and then only as far as the current line
		// needs.
		top := m.at.file.Name
		if !m.showsWholeFile() {
			top = m.at.site.Declaration().Place()
		}
		g.Add(listing, Root+".top", "div", "data-in-view", top)
	}
	for i, r := range rows {
		if i == 0 || r.first/blockLines != rows[i-1].first/blockLines {
			g.Add(listing, r.block(), "div", "class", "source-lines")
		}
	}
	if m.at.file == nil {
		return nil
	}
	if m.at.call == nil { // With a call, the buttons are drawn below the tree, where there is more room.
		m.drawSteps(g, column)
	}
	return m.drawRows(rows)
}

func (m *Model) drawFileHeader(g *vdom.Group, parent string) {
	header := g.Add(parent, Root+".file-header", "div", "class", "source-file-header")
	title := g.Add(header, header+".title", "h3", "class", "source-title", "translate", "no", "data-testid", "source-place")
	g.AddText(title, header+".file", "span", m.at.file.Name+" ", "translate", "no")
	if m.at.site != nil {
		g.AddText(title, header+".function", "code", m.at.site.Declaration().Name)
		setCodeTitle(g, m.at.site.Declaration().Name)
	}
	if m.browsing {
		m.drawBrowseLegend(g, header)
		return
	}
	if m.at.site != nil {
		addButton(g, header, header+".whole", either(m.listing.whole, "Only this function", "Whole file"), commandWhole, "", "class", "source-link", "data-testid", "source-whole")
	}
	if m.at.call != nil {
		// Translators: Marks a line of code that was executed.
		g.AddText(header, header+".legend", "span", "ran", "class", "source-legend", "title", "The lines with this bar ran in the selected call")
	}
}

func (m *Model) drawRows(rows []listedRow) vdom.Scene {
	scene, runs := make(vdom.Scene, 0, len(rows)+2), m.nearestRuns()
	prefix := fmt.Sprint(Root, ".", slices.Index(probe.Library().Files, m.at.file), ":")
	for _, r := range rows {
		if r.folded > 0 {
			scene = append(scene, drawFold(prefix, r))
			continue
		}
		if r.plain == nil {
			r.plain = drawPlainRow(prefix+strconv.Itoa(r.first), r.row)
		}
		switch {
		case r.first <= m.at.lineNumber && m.at.lineNumber <= r.last:
			current := []vdom.Attr{{Name: "aria-current", Value: "step"}, {Name: "data-in-view", Value: strconv.Itoa(m.moves)}}
			scene = append(scene, r.plain.WithAnimated(current))
		case r.site == nil:
			scene = append(scene, r.plain)
		default:
			scene = append(scene, m.markRow(r, runs[r.site]))
		}
		// Draw warnings before the card, which could otherwise push them out of view.
		scene = append(scene, m.drawInterventionsAt(r.row, false)...)
		if m.at.site != nil && r.last == lastLine(m.at.site) {
			if card := m.drawCard(r.block(), r.plain.Key()+".card"); card != nil {
				scene = append(scene, card)
			}
		}
		scene = append(scene, m.drawInterventionsAt(r.row, true)...)
	}
	return scene
}

// drawInterventionsAt draws either the routine or the non-routine interventions at a row.
func (m *Model) drawInterventionsAt(r *row, routine bool) (scene vdom.Scene) {
	for i, in := range m.interventions {
		isAtRow := in.Line != nil && in.Line.File == m.at.file && r.last == lastLine(in.Line)
		if isAtRow && in.IsRoutine == routine && !m.browsing {
			note := &vdom.Group{}
			note.AddText(r.block(), fmt.Sprint(r.plain.Key(), ".intervention.", i), "p", in.Text, "class", "source-notice", "data-testid", "source-intervention")
			scene = append(scene, note)
		}
	}
	return scene
}

func drawFold(prefix string, r listedRow) *vdom.Group {
	g, first := &vdom.Group{}, strconv.Itoa(r.first)
	addButton(g, r.block(), prefix+first+".fold", say.Count(r.folded, "{n} line that didn’t run", "{n} lines that didn’t run"), commandUnfold, first, "class", "source-folded")
	return g
}

// drawPlainRow draws a row without highlights or values. The style sheet draws the line number, so that it isn't copied
// with the text.
func drawPlainRow(key string, r *row) *vdom.Group {
	g := &vdom.Group{}
	g.Add(r.block(), key, "div", "data-line", strconv.Itoa(r.first))
	class := fmt.Sprint("in", min(r.indent, indentMax), when(r.isComment, " c"), when(r.isProse, " prose"))
	if len(r.pieces) == 1 && (r.isComment || r.pieces[0].class == "") {
		g.AddText(key, key+"c", "code", r.pieces[0].text, "class", class)
		return g
	}
	code := g.Add(key, key+"c", "code", "class", class)
	for i, p := range r.pieces {
		g.AddText(code, code+strconv.Itoa(i), "span", p.text, "class", p.class, "translate", "no")
	}
	return g
}

// markRow returns the group for a row that has a site. It reuses the plain row's elements, and adds the highlight, the
// click command and, in a call, the recorded values.
func (m *Model) markRow(r listedRow, run lineRun) *vdom.Group {
	class, command := "ran", when(run.line != nil, commandLine)
	switch {
	case m.browsing:
		class, command = m.browseMark(r.site), commandSite
	case m.at.call == nil:
		class, command = "", commandRunOf
	}
	if r.first > r.site.Line {
		class += " continued"
	}
	isCurrent := r.site == m.at.site
	var marks []vdom.Attr
	for _, a := range []vdom.Attr{
		{Name: "class", Value: class},
		{Name: "data-source", Value: command},
		{Name: "data-arg", Value: when(command != "", strconv.Itoa(r.site.ID))},
		{Name: "aria-current", Value: when(isCurrent, "step")},
		{Name: "data-in-view", Value: when(isCurrent && r.first == r.site.Line, strconv.Itoa(m.moves))},
	} {
		if a.Value != "" {
			marks = append(marks, a)
		}
	}
	if m.at.call == nil {
		return r.plain.WithAnimated(marks)
	}
	g := &vdom.Group{Elements: slices.Clip(r.plain.Elements), Animated: marks}
	if r.last == lastLine(r.site) {
		m.drawValues(g, r.site, run)
	}
	return g
}

// drawValues adds a line's recorded values to its row. For the current line, it omits the conditions and rules, because
// the card shows them.
func (m *Model) drawValues(g *vdom.Group, site *probe.Site, run lineRun) {
	key, count := g.Key()+"v", 0
	add := func(tag, class string, text say.Text) {
		count++
		if count == 1 {
			g.Add(g.Key(), key, "span", "class", "values")
		}
		g.AddText(key, key+strconv.Itoa(count), tag, text, "class", class)
	}
	c, line := m.at.call, run.line
	values := c.Arguments
	if line != nil {
		values = line.Values
		g.AddText(g.Key(), g.Key()+"r", "span", "ran", "class", "aside")
	}
	if line != nil && site != m.at.site {
		for _, condition := range line.Conditions {
			add("code", either(condition.Holds, "holds", "fails"), conditionText(condition))
		}
	}
	for _, v := range values {
		add("code", "", v.Site.Name+" = "+v.Text)
	}
	results := valuesText(c.Results)
	endsCall := results != "" && site.Kind == probe.Return && line == c.Lines[len(c.Lines)-1]
	if endsCall && site.Text() != "return "+results {
		add("code", "", "→ "+results)
	}
	if run.count > 1 {
		// Translators: A round of a loop in the code.
		add("span", "", say.Fill("round {round} of {rounds}", run.number, run.count))
	}
	if site != m.at.site && len(guide.RulesAt(site)) > 0 {
		add("span", "rule", "Figure 2")
	}
}

// conditionText returns a condition's operands and result, such as "1 ≥ 2, false". It omits operands that would only
// repeat a constant in the source.
func conditionText(c calls.Condition) string {
	text, comparison := strconv.FormatBool(c.Holds), guide.Comparison(c)
	if comparison == "" || c.Left == c.Right && strings.HasSuffix(c.Site.Text(), c.Right) {
		return text
	}
	return comparison + ", " + text
}

// valuesText lists values without their names.
func valuesText(values []calls.Value) string {
	texts := make([]string, len(values))
	for i, v := range values {
		texts[i] = v.Text
	}
	return strings.Join(texts, ", ")
}
