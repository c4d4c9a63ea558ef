package panel

import (
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/vdom"
)

// step is a debugger command, such as step over. No step uses the Left or Right key, because the page uses those to
// move between events.
type step struct {
	label, help say.Text
	key, keyCap string // KeyboardEvent.key, and what the button shows for it
	// target returns where the step leads, or the zero position if it is impossible.
	target func(*Model) position
}

var (
	stepsInCall = []step{
		{"Back", "Step back to the line that ran before", "ArrowUp", "↑", (*Model).back},
		// Translators: A debugger's button: step over.
		{"Over", "Step over this line, to the next one that ran", "ArrowDown", "↓", (*Model).over},
		// Translators: A debugger's button: step into.
		{"Into", "Step into the call that this line makes", "i", "i", (*Model).into},
		// Translators: A debugger's button: step out.
		{"Out", "Step out to the line that made this call", "o", "o", (*Model).out},
	}
	stepsInFile = []step{
		{"Previous line", "Go to the previous statement of the file", "ArrowUp", "↑", func(m *Model) position { return m.neighbour(-1) }},
		{"Next line", "Go to the next statement of the file", "ArrowDown", "↓", func(m *Model) position { return m.neighbour(1) }},
	}
)

func (m *Model) steps() []step {
	switch {
	case m.at.call != nil:
		return stepsInCall
	case m.at.file != nil:
		return stepsInFile
	}
	return nil
}

// stepKeys lists the keys that the panel intercepts. I and O are included even when they do nothing, so that an extra
// key press doesn't trigger one of the page's shortcuts.
func (m *Model) stepKeys() string { return "i I o O" + when(m.at.file != nil, " ArrowUp ArrowDown") }

// step takes the step with this key, if it is possible.
func (m *Model) step(key string) {
	for _, s := range m.steps() {
		if !strings.EqualFold(s.key, key) {
			continue
		}
		if p := s.target(m); p.file != nil {
			m.moveTo(p)
		}
	}
}

func (m *Model) drawSteps(g *vdom.Group, parent string) {
	bar := g.Add(parent, Root+".steps", "div", "class", "source-steps", "role", "group", "aria-label", "Steps")
	for _, s := range m.steps() {
		button := g.Add(bar, bar+"."+s.key, "button", "type", "button", "data-source", commandKey, "data-arg", s.key, "title", s.help,
			"aria-keyshortcuts", s.key, "aria-disabled", when(s.target(m).file == nil, "true"), "data-testid", "source-step-"+strings.ToLower(strings.Fields(s.label)[0]))
		g.AddText(button, button+".label", "span", s.label)
		g.AddText(button, button+".key", "kbd", s.keyCap, "aria-hidden", "true")
	}
}

// over returns the next line of the call. After the last one comes the caller's line, or the driver's next call.
func (m *Model) over() position {
	c := m.at.call
	if next := slices.Index(c.Lines, m.at.line) + 1; next < len(c.Lines) {
		return lineOf(c, next)
	}
	if c.Caller != nil {
		return m.out()
	}
	for _, row := range m.tree.rows {
		if m.tree.order[row.Call] > m.tree.order[c] {
			return lineOf(row.Call, 0)
		}
	}
	return position{}
}

// back is the opposite of over.
func (m *Model) back() position {
	c := m.at.call
	if i := slices.Index(c.Lines, m.at.line); i > 0 {
		return lineOf(c, i-1)
	}
	if c.Caller != nil {
		p := m.out()
		p.steppedOutOf = nil
		return p
	}
	for _, row := range slices.Backward(m.tree.rows) {
		if m.tree.order[row.Call] < m.tree.order[c] {
			return lineOf(row.Call, len(row.Call.Lines)-1)
		}
	}
	return position{}
}

// into returns the start of the next call that the current line makes. It skips calls that have no row in the tree,
// unless none of the line's calls has one. If no call is left, it steps over.
func (m *Model) into() position {
	if m.at.line == nil {
		return m.over()
	}
	made := m.at.line.Calls
	rest := made[slices.Index(made, m.at.steppedOutOf)+1:]
	if i := slices.IndexFunc(rest, m.tree.hasRow); i >= 0 {
		return lineOf(rest[i], 0)
	}
	if len(rest) > 0 && !slices.ContainsFunc(made, m.tree.hasRow) {
		return lineOf(rest[0], 0)
	}
	return m.over()
}

// out returns the line that made the call.
func (m *Model) out() position {
	line := m.at.call.Caller
	if line == nil {
		return position{}
	}
	return position{file: line.Site.File, site: line.Site, call: line.In, line: line, steppedOutOf: m.at.call}
}

// lineOf returns the position of a call's line with this index, or that of the call itself if it has no lines.
func lineOf(c *calls.Call, i int) position {
	if len(c.Lines) == 0 {
		return position{file: c.Function.File, site: c.Function, call: c}
	}
	return position{file: c.Function.File, site: c.Lines[i].Site, call: c, line: c.Lines[i]}
}

// neighbour returns the next statement of the file, or the previous one if direction is -1.
func (m *Model) neighbour(direction int) position {
	var best *probe.Site
	from := m.at.lineNumber
	if m.at.site != nil {
		from = m.at.site.Line
	}
	for _, s := range m.at.file.Sites {
		distance := (s.Line - from) * direction
		isNearer := best == nil || distance < (best.Line-from)*direction
		if s.Kind.IsLine() && distance > 0 && isNearer {
			best = s
		}
	}
	if best == nil {
		return position{}
	}
	return position{file: best.File, site: best}
}
