package command

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
)

// memberActions returns the actions that ask the leader for a membership change. Those that add a node also start it.
func (m *Model) memberActions() []action.Action {
	return []action.Action{
		{
			ID: action.AddVoter, Label: "Add a voter", Help: "Start a new node and ask the leader to make it a voter",
			Enabled:  func() bool { return m.leaderID() != 0 && len(m.session.Frame.Nodes) < core.NodesMax },
			Commands: m.addNodeCommands("v"),
		},
		{
			ID: action.AddLearner, Label: "Add a learner", Help: "Start a new node and ask the leader to make it a learner: it gets the log but has no vote",
			Enabled:  func() bool { return m.leaderID() != 0 && len(m.session.Frame.Nodes) < core.NodesMax },
			Commands: m.addNodeCommands("l"),
		},
		m.memberAction(
			action.Action{ID: action.Promote, Label: "Promote", Help: "Ask the leader to make this node a voter"},
			"v",
			func(n *view.Node) bool { return n.Standing != view.StandingVoter },
		),
		m.memberAction(
			action.Action{ID: action.Demote, Label: "Make it a learner", Help: "Ask the leader to make this node a learner"},
			"l",
			func(n *view.Node) bool { return n.Standing != view.StandingLearner },
		),
		m.memberAction(action.Action{ID: action.RemoveNode, Label: "Remove it", Help: "Ask the leader to remove this node from the cluster"}, "r", m.isMemberForLeader),
		{
			ID: action.ChangeMembers, Label: "Change several …", SubmitLabel: "Change the members", Help: "Change several members at once, through a joint configuration",
			Enabled: func() bool { return m.leaderID() != 0 },
			Fields: []action.Field{
				{
					Name: "node",
					// Translators: the field for the node that is asked to make the change.
					Label:   "Ask",
					Kind:    action.SelectField,
					Options: func() []action.Option { return m.nodeOptions(isUp) },
					Default: m.leaderValue,
				},
				{Name: "changes", Label: "Changes", Required: true, Default: m.defaultChanges, Hint: "v adds a voter, l a learner, r removes: r1 v4. New nodes are started"},
				{
					Name:    "transition",
					Label:   "Use a joint configuration",
					Kind:    action.SelectField,
					Options: action.FixedOptions("auto", say.Text("only if needed, and leave it automatically"), "implicit", say.Text("always, and leave it automatically"), "explicit", say.Text("always, and leave it only on request")),
				},
			},
			Commands: m.changeMembers,
		},
		{
			ID: action.LeaveJoint, Label: "Leave the joint configuration", Help: "Ask the leader to finish the change and keep only the new voters",
			Enabled: func() bool {
				n, ok := m.session.Frame.Leader()
				return ok && len(n.Membership.Outgoing) > 0
			},
			Commands: func(action.Values) ([]script.Action, error) {
				return action.Events(core.ProposeConfChange{Node: m.leaderID()})
			},
		},
	}
}

// defaultChanges returns the form's suggestion: a change that replaces the last node with a new one, such as "r5 v6".
func (m *Model) defaultChanges() string {
	last := len(m.session.Frame.Nodes)
	return fmt.Sprintf("r%d v%d", last, last+1)
}

// changeMembers starts the nodes that a change adds, if they don't exist, and asks for the change.
func (m *Model) changeMembers(v action.Values) ([]script.Action, error) {
	changes := splitList(strings.ToLower(v["changes"]))
	commands, err := action.NewCommand("propose-conf-change", v.With("changes", strings.Join(changes, " ")))
	if err != nil || len(changes) == 0 {
		return nil, action.FieldError("changes", "expected v, l or r followed by a node number from 1 to {limit}, such as r1 v4, but got {value}", core.NodesMax, action.Quote(v["changes"]))
	}
	existing := len(m.session.Frame.Nodes)
	needed := existing
	for _, change := range changes {
		if id, err := strconv.Atoi(strings.TrimLeft(change, "vl")); err == nil && id <= core.NodesMax {
			needed = max(needed, id)
		}
	}
	if needed > existing {
		commands = slices.Insert(commands, 0, script.Action(script.Do{Event: action.AddNodes(m.session.History().Cluster(), needed-existing)}))
	}
	return commands, nil
}

// isMemberForLeader reports whether a node is in the leader's configuration. The node itself may not know that it is.
func (m *Model) isMemberForLeader(n *view.Node) bool {
	leader, ok := m.session.Frame.Leader()
	return ok && (slices.Contains(leader.Membership.Voters, n.ID) || slices.Contains(leader.Membership.Learners, n.ID))
}

// memberAction returns an action that changes the membership of one node. letter is "v" to make it a voter, "l" to make
// it a learner, or "r" to remove it.
func (m *Model) memberAction(a action.Action, letter string, filter nodeFilter) action.Action {
	applies := func(n *view.Node) bool { return filter(n) && m.leaderID() != 0 }
	return m.nodeAction(a, applies, func(v action.Values) ([]script.Action, error) {
		return action.NewCommand("propose-conf-change", action.Values{"node": m.leaderValue(), "changes": letter + v["node"]})
	})
}

// addNodeCommands returns a Commands function that starts a node and asks the leader to add it.
func (m *Model) addNodeCommands(letter string) func(action.Values) ([]script.Action, error) {
	return func(action.Values) ([]script.Action, error) {
		change := core.ConfChange{Changes: fmt.Sprintf("%s%d", letter, len(m.session.Frame.Nodes)+1)}
		return action.Events(action.AddNodes(m.session.History().Cluster(), 1), core.ProposeConfChange{Node: m.leaderID(), Change: change})
	}
}
