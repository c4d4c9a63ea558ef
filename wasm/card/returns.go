package card

import (
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
)

// Return says that a node has restarted or thawed in the current step of a lesson. It returns "" if it has done neither.
func (m *Model) Return(n *view.Node) say.Text {
	if !m.isCurrent() || !n.Up || n.Paused {
		return ""
	}
	for _, id := range m.stretch.returns {
		switch mark := m.session.History().Mark(id); {
		case mark.Node != n.ID || id > m.at:
		case mark.Kind == core.KindRestart:
			return restartTag(m.session.History().Event(id).(core.Restart))
		default:
			return "was frozen" // Translators: a tag on a node that has just woken up.
		}
	}
	return ""
}

// restartTag names the options that a restart has changed. A rule that is off has a note of its own.
func restartTag(e core.Restart) say.Text {
	options := strings.TrimSpace(e.Options.String())
	if options == "" || strings.Contains(options, "without=") {
		return "restarted" // Translators: a tag on a node.
	}
	return say.Fill("restarted with {options}", say.Verbatim(options)) // Translators: a tag on a node.
}
