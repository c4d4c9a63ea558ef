package command

import (
	"cmp"
	"fmt"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
)

// nodeFilter reports whether an action applies to a node.
type nodeFilter func(*view.Node) bool

func anyNode(*view.Node) bool  { return true }
func isUp(n *view.Node) bool   { return n.Up }
func isDown(n *view.Node) bool { return !n.Up }

func (m *Model) hasNode() bool   { return len(m.session.Frame.Nodes) > 0 }
func (m *Model) hasNodeUp() bool { return len(m.nodeOptions(isUp)) > 0 }

// nodeAction completes the definition of an action that applies to one node: the selected node, or one that the user
// chooses in a form.
func (m *Model) nodeAction(
	a action.Action,
	applies nodeFilter,
	commands func(action.Values) ([]script.Action, error),
) action.Action {
	a.Repeatable = true
	a.AppliesTo = applies
	a.Enabled = func() bool { return m.hasTarget(applies) }
	a.Fields, a.Commands = []action.Field{m.nodeField("Node", applies)}, commands
	return a
}

// hasTarget reports whether an action applies to the selected node or, if none is selected, to any node.
func (m *Model) hasTarget(applies nodeFilter) bool {
	if n, selected := m.panels.SelectedNode(); selected {
		return applies(n)
	}
	for i := range m.session.Frame.Nodes {
		if applies(&m.session.Frame.Nodes[i]) {
			return true
		}
	}
	return false
}

// nodeField returns a field that asks for a node, unless a suitable one is selected.
func (m *Model) nodeField(label say.Text, applies nodeFilter) action.Field {
	return action.Field{
		Name: "node", Label: label, Kind: action.SelectField,
		Options: func() []action.Option { return m.nodeOptions(applies) },
		Known: func() (string, bool) {
			n, selected := m.panels.SelectedNode()
			return fmt.Sprint(uint64(m.panels.Selection.Node)), selected && applies(n)
		},
	}
}

// anyNodeField returns a field that always asks for a node, and suggests defaultNode.
func (m *Model) anyNodeField() action.Field {
	return action.Field{
		Name: "node", Label: "Node", Kind: action.SelectField,
		Options: func() []action.Option { return m.nodeOptions(anyNode) },
		Default: func() string { return fmt.Sprint(uint64(m.defaultNode())) },
	}
}

func (m *Model) nodeOptions(applies nodeFilter) []action.Option {
	var options []action.Option
	for i := range m.session.Frame.Nodes {
		if n := &m.session.Frame.Nodes[i]; applies(n) {
			options = append(options, action.Option{
				Value: fmt.Sprint(uint64(n.ID)),
				Label: say.Fill("{node}, {role}", n.Name, n.Role),
			})
		}
	}
	return options
}

// splitList splits a text at spaces and commas.
func splitList(text string) []string {
	return strings.Fields(strings.NewReplacer(",", " ", "，", " ").Replace(text))
}

// defaultNode returns the selected node, or else the leader, or else the first node.
func (m *Model) defaultNode() core.NodeID { return cmp.Or(m.panels.Selection.Node, m.leaderID(), 1) }

// leaderID returns the leader's ID, or 0 if there is no leader.
func (m *Model) leaderID() core.NodeID {
	if n, ok := m.session.Frame.Leader(); ok {
		return n.ID
	}
	return 0
}

// leaderValue returns the leader as the value of a field, or "" if there is none.
func (m *Model) leaderValue() string {
	if id := m.leaderID(); id != 0 {
		return fmt.Sprint(uint64(id))
	}
	return ""
}
