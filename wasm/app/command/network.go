package command

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/transaction"
	"glassraft/wasm/stage"
)

func (m *Model) networkActions() []action.Action {
	return []action.Action{
		{
			ID: action.Partition, Label: "Partition …", Key: "k", Help: "Cut every link between groups of nodes",
			Enabled: func() bool { return len(m.session.Frame.Nodes) > 1 },
			Fields: []action.Field{{
				Name: "group", TestID: "groups", Label: "Groups", Default: m.defaultPartition,
				Hint: "Separate nodes with commas and groups with |. All other nodes form one more group.",
			}},
			Commands: action.Command("partition"),
		},
		{
			ID: action.Isolate, Label: "Cut it off", Help: "Cut every link of the selected node, or of the leader",
			Enabled: func() bool {
				return len(m.session.Frame.Nodes) > 1 && (m.panels.Selection.Node != 0 || m.leaderID() != 0)
			},
			Commands: func(action.Values) ([]script.Action, error) {
				var sides [2][]core.NodeID
				for i := range m.session.Frame.Nodes {
					side := 1
					if m.session.Frame.Nodes[i].ID == cmp.Or(m.panels.Selection.Node, m.leaderID()) {
						side = 0
					}
					sides[side] = append(sides[side], m.session.Frame.Nodes[i].ID)
				}
				return action.Events(m.partitionEvents(sides)...)
			},
		},
		{
			ID: action.Heal, Label: "Heal", Key: "h", Help: "Repair the cut links, or else those that are slow or lossy",
			Enabled:  func() bool { return len(m.session.Frame.Links) > 0 },
			Commands: m.heal,
		},
		{
			ID: action.CutLink, Label: "Cut a link …", Help: "Cut the link from one node to another, one way or both",
			Enabled:  func() bool { return len(m.session.Frame.Nodes) > 1 },
			Fields:   []action.Field{m.fromField(), m.toField(), directionField},
			Commands: linkCommands("cut"),
		},
		{
			ID: action.SetLinkQuality, Label: "Slow or lossy link …", SubmitLabel: "Set", Help: "Set latency, loss, duplicates and reordering between two nodes, one way or both",
			Enabled:  func() bool { return len(m.session.Frame.Nodes) > 1 },
			Fields:   append([]action.Field{m.fromField(), m.toField(), directionField}, linkFields...),
			Commands: withPercentSigns(linkCommands("link")),
		},
		{
			ID: action.SetNetworkQuality, Label: "Slow or lossy network …", SubmitLabel: "Set", Help: "Set latency, loss, duplicates and reordering for the whole network",
			Fields:   linkFields,
			Commands: withPercentSigns(action.Command("link")),
		},
	}
}

// HasCutLink reports whether a link is cut.
func (m *Model) HasCutLink() bool {
	return slices.ContainsFunc(m.session.Frame.Links, func(l view.Link) bool { return l.Cut })
}

// heal repairs the cut links. If no link is cut, it resets the links that have their own settings.
func (m *Model) heal(action.Values) ([]script.Action, error) {
	if m.HasCutLink() {
		return action.Events(core.Heal{})
	}
	return action.Events(core.SetLink{Link: m.session.History().Cluster().UsualLink()})
}

// partitionEvents returns the events that cut every link between two sides, which together have all nodes. Links that are cut
// already stay cut, although core.Partition repairs those within a group.
func (m *Model) partitionEvents(sides [2][]core.NodeID) []core.Event {
	cut := func(from, to core.NodeID) bool {
		isCut := func(l view.Link) bool { return l.From == from && l.To == to && l.Cut }
		return slices.ContainsFunc(m.session.Frame.Links, isCut)
	}
	var cuts []core.Event
	for _, a := range sides[0] {
		for _, b := range sides[1] {
			for _, id := range []core.LinkID{{From: a, To: b}, {From: b, To: a}} {
				if !cut(id.From, id.To) {
					cuts = append(cuts, core.Cut(id))
				}
			}
		}
	}
	if groups, ok := partitionGroups(slices.Concat(sides[:]...), func(from, to core.NodeID) bool {
		return cut(from, to) || slices.Contains(sides[0], from) != slices.Contains(sides[0], to)
	}); ok {
		return []core.Event{core.Partition{Groups: groups}} // The engine refuses this if nothing is left to cut.
	}
	if len(cuts) == 0 {
		return []core.Event{core.Cut{From: sides[0][0], To: sides[1][0]}} // Nothing is left to cut, so let the engine refuse this.
	}
	return cuts
}

// partitionGroups returns the groups of the partition that cuts exactly these links, or false if there is none.
func partitionGroups(nodes []core.NodeID, cut func(from, to core.NodeID) bool) (groups [][]core.NodeID, ok bool) {
	for _, id := range nodes {
		i := slices.IndexFunc(groups, func(g []core.NodeID) bool { return !cut(g[0], id) })
		if i < 0 {
			i = len(groups)
			groups = append(groups, nil)
		}
		groups[i] = append(groups[i], id)
	}
	for _, group := range groups {
		for _, a := range group {
			for _, b := range nodes {
				if a != b && cut(a, b) == slices.Contains(group, b) {
					return nil, false
				}
			}
		}
	}
	return groups, true
}

func (m *Model) fromField() action.Field {
	return action.Field{
		Name: "from", Label: "From", Kind: action.SelectField,
		Options: m.anyNodeField().Options, Default: m.anyNodeField().Default,
	}
}

func (m *Model) toField() action.Field {
	return action.Field{
		Name: "to", Label: "To", Kind: action.SelectField, Options: m.anyNodeField().Options,
		Default: func() string {
			if max(m.panels.Selection.Node, 1) == 1 {
				return "2"
			}
			return "1"
		},
	}
}

var directionField = action.Field{
	Name:    "ways",
	Label:   "Which way",
	Kind:    action.SelectField,
	Options: action.FixedOptions("one", say.Text("only this way"), "both", say.Text("both ways")),
}

// linkCommands returns a Commands function that runs a command on a link, and also on the
// opposite link if the user chose both ways.
func linkCommands(verb string) func(action.Values) ([]script.Action, error) {
	return func(v action.Values) ([]script.Action, error) {
		there := maps.Clone(v)
		delete(there, "ways")
		commands, err := action.NewCommand(verb, there)
		if err != nil || v["ways"] != "both" {
			return commands, err
		}
		back, err := script.NewAction(verb, there.With("from", v["to"]).With("to", v["from"]))
		return append(commands, back), err
	}
}

// withPercentSigns wraps a Commands function, so that a share in linkFields may be a bare number.
func withPercentSigns(commands func(action.Values) ([]script.Action, error)) func(action.Values) ([]script.Action, error) {
	return func(v action.Values) ([]script.Action, error) {
		for _, name := range []string{"loss", "duplicate", "reorder"} {
			if share := strings.TrimSpace(v[name]); share != "" && !strings.HasSuffix(share, "%") {
				v = v.With(name, share+"%")
			}
		}
		return commands(v)
	}
}

var linkFields = []action.Field{
	{Name: "latency-min-us", TestID: "latency-min", Label: "Shortest latency", Kind: action.NumberField, Default: action.Fixed("10000"), Hint: "Microseconds"},
	{Name: "latency-max-us", TestID: "latency-max", Label: "Longest latency", Kind: action.NumberField, Default: action.Fixed("20000"), Hint: "Microseconds; the difference is jitter"},
	// Translators: the field for the share of messages that are lost.
	{Name: "loss", Label: "Lost", Default: action.Fixed("0%")},
	// Translators: the field for the share of messages that are duplicated.
	{Name: "duplicate", Label: "Duplicated", Default: action.Fixed("0%")},
	{Name: "reorder", Label: "Out of order", Default: action.Fixed("0%")},
}

// defaultPartition returns the groups that the partition form suggests: a minority with the selected node or else the
// leader, and all other nodes.
func (m *Model) defaultPartition() string {
	first := fmt.Sprint(uint64(cmp.Or(m.panels.Selection.Node, m.leaderID(), 1)))
	minority := []string{first}
	var rest []string
	for i := range m.session.Frame.Nodes {
		id := fmt.Sprint(uint64(m.session.Frame.Nodes[i].ID))
		switch {
		case id == first:
		case len(minority) < (len(m.session.Frame.Nodes)-1)/2:
			minority = append(minority, id)
		default:
			rest = append(rest, id)
		}
	}
	return strings.Join(minority, ",") + " | " + strings.Join(rest, ",")
}

// messageActions returns the actions that apply to the selected message.
func (m *Model) messageActions() []action.Action {
	return []action.Action{
		m.messageAction(action.Action{ID: action.DeliverMessage, Label: "Deliver now", Key: "d", Help: "Deliver this message now"}, "deliver", m.hasMessage),
		m.messageAction(action.Action{ID: action.HoldMessage, Label: "Hold", Help: "Hold this message back until you release it"}, "hold", func() bool {
			v, ok := m.panels.SelectedMessage()
			return ok && !v.Local && !v.Held
		}),
		// Translators: a verb; the opposite of Hold.
		m.messageAction(action.Action{ID: action.ReleaseMessage, Label: "Release", Help: "Let this message arrive"}, "release", func() bool {
			v, ok := m.panels.SelectedMessage()
			return ok && v.Held
		}),
		m.messageAction(action.Action{ID: action.DropMessage, Label: "Drop", Key: "Delete", Help: "Drop this message"}, "drop", m.hasNetworkMessage),
		m.messageAction(action.Action{ID: action.DuplicateMessage, Label: "Duplicate", Help: "Duplicate this message"}, "duplicate", m.hasNetworkMessage),
		{
			ID: action.SelectMessage, Label: "Select the next message", Key: "m", Help: "Select the message that arrives next",
			Enabled: func() bool { return len(m.session.Frame.Messages) > 0 },
			Do:      m.panels.SelectMessage,
		},
	}
}

func (m *Model) messageAction(a action.Action, verb string, enabled func() bool) action.Action {
	a.Enabled = enabled
	a.Commands = func(action.Values) ([]script.Action, error) {
		return action.NewCommand(verb, action.Values{"message": m.panels.Selection.Message.String()})
	}
	return a
}

func (m *Model) hasMessage() bool { _, ok := m.panels.SelectedMessage(); return ok }

// hasNetworkMessage reports whether a message between nodes is selected. Messages
// from a node's own threads cannot be held, dropped or duplicated.
func (m *Model) hasNetworkMessage() bool { v, ok := m.panels.SelectedMessage(); return ok && !v.Local }

// DrawLine shows the line that the user is drawing across the stage. Once done is true, it cuts the links between the nodes on
// opposite sides of the line.
func (m *Model) DrawLine(from, to stage.Point, done bool) error {
	m.stage.ClearLine()
	if !done {
		m.stage.ShowLine(from, to)
		return nil
	}
	if !m.stage.IsLine(from, to) {
		return nil
	}
	sides := m.stage.Sides(from, to)
	if len(sides[0]) == 0 {
		return transaction.NoRollback(say.Error("this line cuts nothing: draw a straight one with nodes on both sides"))
	}
	commands, err := action.Events(m.partitionEvents(sides)...)
	if err != nil {
		return err
	}
	return m.session.Execute(commands...)
}
