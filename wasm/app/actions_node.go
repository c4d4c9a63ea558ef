package app

import (
	"fmt"
	"strconv"

	"glassraft/core"
	"glassraft/core/script"
)

// Actions on one node.
var nodeActions = []Action{
	ofNode(Action{ID: "campaign", Label: "Campaign", Key: "c", Where: WhereNode, Help: "Make this node start an election"}, isUp, commandOf("campaign")),
	ofNode(Action{ID: "transfer", Label: "Make it leader", Help: "Ask the leader to hand over to this node"}, func(m *Model, id core.NodeID) bool {
		leader, ok := m.Frame.Leader()
		return ok && leader.ID != id
	}, func(m *Model, v Values) ([]script.Action, error) {
		return one(script.NewAction("transfer-leadership", Values{"from": leaderOption(m), "to": v["node"]}))
	}),
	ofNode(Action{ID: "forget-leader", Label: "Forget the leader", Help: "Make the follower forget its leader"}, func(m *Model, id core.NodeID) bool {
		n, ok := m.Frame.Node(id)
		return ok && n.Up && n.Leader != 0 && n.Leader != id
	}, commandOf("forget-leader")),
	ofNode(Action{ID: "crash", Label: "Crash", Key: "x", Where: WhereNode, Help: "Crash the node now; writes that are not on disk yet are lost"}, isUp, commandOf("crash")),
	ofNode(Action{ID: "crash-clean", Label: "Crash, writes done", Help: "Crash the node once its pending writes are on disk"}, isUp,
		commandOf("crash", "how", "clean")),
	ofNode(Action{ID: "crash-torn", Label: "Crash, tearing a write", Help: "Crash the node halfway through a write, so that only the first record survives"}, isUp,
		commandOf("crash", "how", "torn", "keep", "1")),
	ofNode(Action{ID: "restart", Label: "Restart", Key: "r", Where: WhereNode, Help: "Restart the node from its disk"}, isDown, commandOf("restart")),
	{
		ID: "restart-all", Label: "Restart all nodes", Menu: "Node", Help: "Restart every node that is down",
		Enabled: func(m *Model) bool { return len(nodeOptions(m, isDown)) > 0 },
		Commands: func(m *Model, _ Values) ([]script.Action, error) {
			var restarts []core.Event
			for i := range m.Frame.Nodes {
				if n := &m.Frame.Nodes[i]; !n.Up {
					restarts = append(restarts, core.Restart{Node: n.ID})
				}
			}
			return events(restarts...)
		},
	},
	{
		ID: "power-cut", Label: "Cut the power", Menu: "Node", Help: "Crash all nodes at once",
		Enabled:  func(m *Model) bool { return len(nodeOptions(m, isUp)) > 0 },
		Commands: commandOf("power-cut"),
	},
	ofNode(Action{ID: "wipe", Label: "Wipe the disk", Help: "Give the node an empty disk but keep its id. This breaks Raft's promises"}, isDown, commandOf("wipe-disk")),
	ofNode(Action{ID: "pause", Label: "Freeze", Where: WhereNode, Help: "Stop the node's clock, disk and messages while the others run on (in a script: pause)"}, func(m *Model, id core.NodeID) bool {
		n, ok := m.Frame.Node(id)
		return ok && n.Up && !n.Paused
	}, commandOf("pause")),
	ofNode(Action{ID: "resume", Label: "Unfreeze", Where: WhereNode, Help: "Let the node run again (in a script: resume)"}, func(m *Model, id core.NodeID) bool {
		n, ok := m.Frame.Node(id)
		return ok && n.Paused
	}, commandOf("resume")),
	ofNode(Action{ID: "disk-hang", Label: "Hang the disk", Help: "Stop the disk from writing until you let it work again"}, func(m *Model, id core.NodeID) bool {
		n, ok := m.Frame.Node(id)
		return ok && n.Up && !n.DiskHangs
	}, commandOf("disk", "speed", "hang")),
	ofNode(Action{ID: "disk-work", Label: "Let the disk work again", Help: "Let the disk write again at its usual speed"}, func(m *Model, id core.NodeID) bool {
		n, ok := m.Frame.Node(id)
		return ok && n.DiskHangs
	}, commandOf("disk", "speed", "100%")),
	ofNode(Action{ID: "snapshot", Label: "Snapshot", Where: WhereNode, Help: "Save a snapshot of the node's state machine to its disk"}, func(m *Model, id core.NodeID) bool {
		n, ok := m.Frame.Node(id)
		return ok && n.Up && n.Applied > n.Log.Snapshot.ID.Index
	}, commandOf("snapshot")),
	ofNode(Action{ID: "compact", Label: "Compact", Where: WhereNode, Help: "Discard the log that the node's snapshot covers"}, func(m *Model, id core.NodeID) bool {
		n, ok := m.Frame.Node(id)
		return ok && n.Up && n.Log.Snapshot.ID.Index > n.Log.Compacted.Index
	}, func(m *Model, v Values) ([]script.Action, error) {
		id, err := parseNode(v["node"])
		if err != nil {
			return nil, err
		}
		var covered core.Index // 0 if the node does not exist any more
		if n, ok := m.Frame.Node(id); ok {
			covered = n.Log.Snapshot.ID.Index
		}
		return events(core.Compact{Node: id, Index: covered})
	}),
	{
		ID: "clock", Label: "Clock speed …", Menu: "Node", Help: "Set how fast the node's clock runs",
		Enabled:  hasNode,
		Fields:   []Field{anyNodeField, {Name: "speed", Label: "Speed", Default: fixed("50%"), Hint: "100% is the normal speed; 1% to 1000%"}},
		Commands: commandOf("clock"),
	},
	{
		ID: "disk", Label: "Disk speed …", Menu: "Node", Help: "Set how fast the node writes and applies (with asynchronous storage writes)",
		Enabled:  hasNode,
		Fields:   []Field{anyNodeField, {Name: "speed", Label: "Speed", Default: fixed("10%"), Hint: "100% is the usual speed; 1% to 1000%, or hang"}},
		Commands: commandOf("disk"),
	},
	{
		ID: "timeout", Label: "Election timeout …", Menu: "Node", Help: "Set how many ticks the node waits without a leader before it starts an election; lasts until it draws a new timeout",
		Enabled:  hasNode,
		Fields:   []Field{anyNodeField, {Name: "timeout", Page: "ticks", Label: "Ticks", Kind: FieldNumber, Default: timeoutTicks, Hint: "One tick is a millisecond, unless the run has another tick length"}},
		Commands: commandOf("set-randomized-election-timeout"),
	},
	{
		ID: "align", Label: "Align the timers", Key: "a", Menu: "Node", Help: "Let all followers time out together, which forces a split vote",
		Enabled:  hasNodeUp,
		Commands: setTimers(func(int) int { return 0 }),
	},
	{
		ID: "spread", Label: "Spread the timers", Key: "t", Menu: "Node", Help: "Let one node time out long before the others, which avoids a split vote",
		Enabled:  hasNodeUp,
		Commands: setTimers(func(i int) int { return i }),
	},
	{
		ID: "select", Help: "Select this node; keys 1 to 9 do the same",
		do: (*Model).selectNode,
	},
	{
		ID: "select-entry", Help: "Select this entry",
		do: (*Model).selectEntry,
	},
	{
		ID: "deselect", Key: "Escape", Help: "Close the menu, stop presenting, clear the selection",
		do: func(m *Model, _ string) error {
			switch {
			case m.Menu != "":
				m.Menu = ""
			case m.Look.Present:
				m.Look.Present = false
			default:
				m.selectOnly(Selection{})
				m.Notice = ""
			}
			return nil
		},
	},
}

// ofNode returns an action on one node: the selected one, or one that the user chooses in a dialog.
func ofNode(a Action, legal func(*Model, core.NodeID) bool, commands func(*Model, Values) ([]script.Action, error)) Action {
	a.Menu, a.Repeats = "Node", true
	a.Enabled = func(m *Model) bool {
		return m.Node != 0 && legal(m, m.Node) || m.Node == 0 && len(nodeOptions(m, legal)) > 0
	}
	a.Fields, a.Commands = []Field{nodeField("Node", legal)}, commands
	return a
}

// anyNodeField asks for a node in a dialog with other fields. Its default is the selected node.
var anyNodeField = Field{
	Name: "node", Label: "Node", Kind: FieldSelect,
	Options: func(m *Model) []Option { return nodeOptions(m, func(*Model, core.NodeID) bool { return true }) },
	Default: func(m *Model) string { return fmt.Sprint(max(uint64(m.Node), 1)) },
}

// timeoutTicks returns the election timeout of the node that anyNodeField offers first, or else the shortest usual one.
func timeoutTicks(m *Model) string {
	if n, err := m.history.Cluster().Node(max(m.Node, 1)); err == nil {
		if timer, runs := n.Timer(); runs && timer.Election {
			return fmt.Sprint(timer.Total)
		}
	}
	return fmt.Sprint(m.Config().Options.ElectionTick)
}

func isDown(m *Model, id core.NodeID) bool { n, ok := m.Frame.Node(id); return ok && !n.Up }

func hasNode(m *Model) bool { return len(m.Frame.Nodes) > 0 }

func hasNodeUp(m *Model) bool { return len(nodeOptions(m, isUp)) > 0 }

// setTimers returns a Commands function that sets the order in which the followers'
// election timers run out. Those of rank 0 run out together, at the shortest timeout of
// the timer that was reset last; each further rank runs out a fifth of that timeout later.
func setTimers(rank func(i int) int) func(*Model, Values) ([]script.Action, error) {
	return func(m *Model, _ Values) ([]script.Action, error) {
		shortest, tick := m.Config().Options.ElectionTick, m.Config().TickInterval
		var timers []core.SetTimeout // with the number of ticks that have passed
		least := shortest
		for i := range m.Frame.Nodes {
			if n := &m.Frame.Nodes[i]; n.Up && n.Timer != nil && n.Timer.Election {
				ran := int((n.Timer.Total - (n.Timer.Due - m.Frame.Now)) / tick)
				timers = append(timers, core.SetTimeout{Node: n.ID, Ticks: ran})
				least = min(least, ran)
			}
		}
		list := make([]core.Event, len(timers))
		for i, t := range timers {
			t.Ticks += shortest - least + rank(i)*shortest/5
			list[i] = t
		}
		return events(list...)
	}
}

func parseNode(text string) (core.NodeID, error) {
	id, err := strconv.ParseUint(text, 10, 16)
	if err != nil {
		return 0, fieldError("node", "%q is not a node", text)
	}
	return core.NodeID(id), nil
}

// selectOnly replaces the selection and shows the tab with its details.
func (m *Model) selectOnly(s Selection) {
	m.Selection = s
	switch {
	case s == Selection{} && m.Tab == TabInspect:
		m.Tab = TabNext
	case s != Selection{} && m.Tab != TabScript && m.Tab != TabLesson:
		m.Tab = TabInspect
	}
}

// selectNode selects a node, or deselects it if it is selected already.
func (m *Model) selectNode(text string) error {
	id, err := parseNode(text)
	if err != nil {
		return err
	}
	if _, ok := m.Frame.Node(id); !ok {
		return nil
	}
	s := Selection{Node: id}
	if m.Selection == s {
		s = Selection{}
	}
	m.selectOnly(s)
	return nil
}

// selectEntry selects the entries at an index, or deselects them if they are selected already.
func (m *Model) selectEntry(text string) error {
	index, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		return err
	}
	s := Selection{Index: core.Index(index)}
	if m.Selection == s {
		s = Selection{}
	}
	m.selectOnly(s)
	return nil
}
