package panel

import (
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/probe"
)

// position is the place in the library that the panel shows. Its zero value is nowhere.
type position struct {
	file         *probe.File
	site         *probe.Site // a line or a function; nil at the top of a file, or if lineNumber is set
	call         *calls.Call // nil if no call of the event is shown
	line         *calls.Line // the execution of site in call; nil if there is no call, or it has no lines
	steppedOutOf *calls.Call // the call in line.Calls that the user has just stepped out of, if any
	lineNumber   int         // the selected line if it has no site, such as a comment; otherwise 0
}

// goToLine goes to a line that ran in the event, and stops browsing.
func (m *Model) goToLine(line *calls.Line) {
	m.browsing = false
	m.moveTo(position{file: line.Site.File, site: line.Site, call: line.In, line: line})
}

// goToSite goes to a line or a function without showing any call of it.
func (m *Model) goToSite(site *probe.Site) { m.moveTo(position{file: site.File, site: site}) }

// goToRunOf goes to an execution of a line in the event or, if it didn't run, to its source. Among several executions,
// it prefers one that is, or leads to, the deciding line, and otherwise takes the first.
func (m *Model) goToRunOf(site *probe.Site) {
	if line := m.runOf(site); line != nil {
		m.goToLine(line)
	} else {
		m.goToSite(site)
	}
}

func (m *Model) runOf(site *probe.Site) *calls.Line {
	if m.event == nil {
		return nil
	}
	for line := m.decision; line != nil; line = line.In.Caller {
		if line.Site == site {
			return line
		}
	}
	for c := range calls.All(m.event.Calls...) {
		for _, line := range c.Lines {
			if line.Site == site {
				return line
			}
		}
	}
	return nil
}

// goToStart goes to the first line of a call.
func (m *Model) goToStart(c *calls.Call) {
	m.browsing = false
	m.moveTo(lineOf(c, 0))
}

// goToCall goes to the line of c that is, or leads to, the deciding line. If there is none, it goes to c's first line.
func (m *Model) goToCall(c *calls.Call) {
	for line := m.decision; line != nil; line = line.In.Caller {
		if line.In == c {
			m.goToLine(line)
			return
		}
	}
	m.goToStart(c)
}

// goToDecision goes to the event's initial position: the deciding line or, failing that, the first call.
func (m *Model) goToDecision() {
	m.listing.whole = false
	switch {
	case m.decision != nil:
		m.goToLine(m.decision)
		m.tree.open[m.decision.In] = true
	case len(m.tree.rows) > 0:
		m.goToStart(m.tree.rows[0].Call)
	case m.event != nil && len(m.event.Calls) > 0:
		m.goToStart(m.event.Calls[0])
	default:
		m.moveTo(position{})
	}
}

func (m *Model) moveTo(p position) {
	if p.call != m.at.call {
		m.listing.unfolded = nil
	}
	m.at, m.shouldAnnounce = p, true
	m.moves++
	m.tree.reveal(p.call)
}
