package card

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/view"
)

// findReturns returns the events in which a node restarted, resumed or had its disk wiped, newest first, if they are
// still relevant to a step. A restart or resume before the step is relevant only if the node got no message and no
// proposal between then and the step's start.
func findReturns(h *history.History, start, end history.EventID) (returns []history.EventID) {
	var hasHeard [core.NodesMax + 1]bool
	for id := end; id != history.Start; id = h.Parent(id) {
		switch mark := h.Mark(id); mark.Kind {
		case core.KindDeliver, core.KindPropose:
			hasHeard[mark.Node] = hasHeard[mark.Node] || id <= start && mark.Up
		case core.KindWipeDisk:
			returns = append(returns, id)
		case core.KindRestart, core.KindResume:
			if !hasHeard[mark.Node] {
				returns = append(returns, id)
			}
		}
	}
	return returns
}

// RestartTag returns a tag for a node in a lesson's step, which says that it has restarted, was frozen or has lost its
// disk. It returns "" if none of these is relevant to the step. namesOptions reports whether the tag names options that
// set the node apart.
func (m *Model) RestartTag(n *view.Node) (tag say.Text, namesOptions bool) {
	if !m.isCurrent() || !n.Up || n.Paused {
		return "", false
	}
	for _, id := range m.stepStops.returns {
		switch mark := m.session.History().Mark(id); {
		case mark.Node != n.ID || id > m.at:
		case mark.Kind == core.KindWipeDisk:
			return "lost its disk", false // Translators: a tag on a node.
		case tag != "":
		case mark.Kind == core.KindRestart:
			tag, namesOptions = restartTag(m.session.History().Event(id).(core.Restart), m.session.History().Cluster())
		default:
			tag = say.Text("was frozen") // Translators: a tag on a node that has just woken up.
		}
	}
	return tag, namesOptions
}

// restartTag returns the tag for a restart, which names the options that it changed. It leaves them out if all nodes
// have them or if they switch off a rule, because the page has a line for each of those.
func restartTag(e core.Restart, c *core.Cluster) (tag say.Text, namesOptions bool) {
	lacksThem := func(n *core.Node) bool { return e.Options.Of(n.Options()) != n.Options() }
	options := strings.TrimSpace(e.Options.String())
	if !slices.ContainsFunc(c.Nodes(), lacksThem) || strings.Contains(options, "without=") {
		return "restarted", false // Translators: a tag on a node.
	}
	return say.Fill("restarted with {options}", say.Verbatim(options)), true // Translators: a tag on a node.
}

// DecisionTag returns a tag for the card's node, with a fact that explains the decision but that the picture doesn't show:
// whom the node has voted for, or which term it led. It usually returns "".
func (m *Model) DecisionTag(id core.NodeID) say.Text {
	d := m.Shown()
	if d == nil || d.Node != id {
		return ""
	}
	check := d.Decider()
	refusesSecondVote := check.Kind == view.CheckVoteFree && d.Outcome == view.Failed
	stepsDown := check.Kind == view.CheckTerm && d.Role == core.Leader && m.session.Frame.Nodes[id-1].Term > check.Right.Term
	switch {
	case refusesSecondVote:
		return say.Fill("already voted for {node}", check.Holder) // Translators: a tag on a node.
	case stepsDown:
		return say.Fill("led term {term}", check.Right.Term) // Translators: a tag on a node that has just stepped down.
	}
	return ""
}
