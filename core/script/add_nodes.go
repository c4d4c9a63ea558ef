package script

import "glassraft/core"

// This file converts between the add-nodes command and its event, which treat node options differently. The command
// lists only changes, and takes all other options from the cluster. An event with options has a complete set, and
// ignores the cluster's. The same is true of the event's text in a saved run, although it looks like the command.

func parseAddNodes(a *args) Action {
	e := core.AddNodes{
		Count:    a.count("count"),
		Voters:   a.nodes("voters"),
		Learners: a.nodes("learners"),
	}
	if text, ok := a.take("index"); ok {
		e.Index = core.Index(a.parseNumber("index", text))
	}
	e.Content, _ = a.take("content")
	var named core.OptionChanges
	if a.setOptions(core.OptionNames(), named.SetOption) > 0 {
		e.Options = new(named.Of(a.defaultOptions()))
	}
	if a.interaction {
		a.validateUpstreamAddNodes(e)
	}
	if a.addNodesIgnoresConfig() {
		return Do{Event: e}
	}
	return Do{e, named}
}

// addNodesIgnoresConfig reports whether an add-nodes command with options has none of the config line's.
func (p parser) addNodesIgnoresConfig() bool { return p.interaction || p.meanings.UpTo(Meanings17) }

// defaultOptions returns the node options that apply unless an add-nodes command overrides them.
func (p parser) defaultOptions() core.Options {
	switch {
	case p.interaction:
		return InteractionConfig().Options
	case p.config == nil || p.addNodesIgnoresConfig():
		return core.BaseConfig().Options
	}
	return p.config.Options
}

// EventIn returns the event that the command causes in a cluster.
func (a Do) EventIn(c *core.Cluster) core.Event {
	e, adds := a.Event.(core.AddNodes)
	if !adds || a.options == (core.OptionChanges{}) {
		return a.Event
	}
	e.Options = new(a.options.Of(c.Options()))
	return e
}

func (a Do) String() string {
	e, adds := a.Event.(core.AddNodes)
	if !adds || a.options == (core.OptionChanges{}) {
		return a.Event.String()
	}
	e.Options = nil
	return e.String() + a.options.String()
}

// NodeGroup describes the nodes that one add-nodes command starts.
type NodeGroup struct {
	Line    int
	Options core.Options // from the config line, the with commands above it, and the command itself
}

// NodeGroups returns a group for each add-nodes command of a script.
func (f *File) NodeGroups() (groups []NodeGroup) {
	cluster := f.Config.Options
	for _, c := range f.Commands {
		do, _ := Outline(c.Action).(Do)
		switch e := do.Event.(type) {
		case core.SetOptions:
			cluster = e.Options.Of(cluster)
		case core.AddNodes:
			options := do.options.Of(cluster)
			if e.Options != nil && do.options == (core.OptionChanges{}) { // The event has a complete set.
				options = *e.Options
			}
			groups = append(groups, NodeGroup{c.Line, options})
		}
	}
	return groups
}

// LineOf returns the line of a script that causes an event in a cluster with the given core.Cluster.Options.
func LineOf(e core.Event, cluster core.Options) string {
	if add, adds := e.(core.AddNodes); adds && add.Options != nil {
		if changes := add.Options.ChangesFrom(cluster); changes.String() != "" {
			return Do{e, changes}.String()
		}
	}
	return e.String()
}

// LinesOf returns LineOf for each event of a run.
func LinesOf(config core.Config, events []core.Event) []string {
	lines, options := make([]string, len(events)), config.Options
	for i, e := range events {
		lines[i] = LineOf(e, options)
		if with, is := e.(core.SetOptions); is {
			options = with.Options.Of(options)
		}
	}
	return lines
}
