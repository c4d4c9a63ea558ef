package draw

import (
	"fmt"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/command"
	"glassraft/wasm/panels"
	"glassraft/wasm/ui"
)

// ContextBar draws the bar below the stage: the request field, the repair of the latest fault, the actions for the selected node
// or message, and the way to all other actions.
func ContextBar(b *ui.Builder, m *app.Model) {
	where, about := action.Where(""), ""
	if v, ok := m.Panels.SelectedMessage(); ok {
		where, about = action.WhereMessage, fmt.Sprintf("%v → %v", v.From, v.To)
	} else if n, ok := m.Panels.SelectedNode(); ok {
		where, about = action.WhereNode, n.Name
	}
	isUnused := b.Look.Stage.NoRequests && about == ""
	b.SetRoot(ui.RootContext, "class", "context"+ui.When(isUnused, " unused"))
	drawRequestField(b, m)
	if about == "" {
		drawHeal(b, m, m.Window.Narrow)
		drawRestart(b, m)
	}
	if about != "" {
		drawSelection(b, m, about)
	} else if !b.Look.Stage.NoHint {
		b.AddGroup("context.hint", true, func() {
			b.Text(ui.RootContext, "context.hint", "p", "Click a node, or draw a wall.", "class", "hint")
		})
	}
	for _, a := range m.Dispatcher.All() {
		// Snapshot and Compact keep their places: each enables the other, and a second click must not discard the log.
		staysInPlace := (a.ID == action.Snapshot || a.ID == action.Compact) && ui.IsEnabled(m, action.Crash)
		if a.Where != "" && a.Where == where && (a.Enabled() || staysInPlace) {
			b.ToolButton(ui.RootContext, m, a)
		}
	}
	if where == action.WhereNode && !m.Appearance.Presenting {
		b.AddGroup("context.inspect", true, func() {
			b.Text(ui.RootContext, "context.inspect", "button", "Inspect", "type", "button",
				"data-act", string(action.ShowTab), "data-arg", panels.TabInspector, "data-testid", "inspect", "title", "Show the details of this node")
		})
	}
	if about != "" {
		drawHeal(b, m, true)
	}
	if where == action.WhereNode && !ui.IsEnabled(m, action.Propose) {
		b.AddGroup("context.down", about, func() {
			b.Text(ui.RootContext, "context.down", "p", say.Fill("{node} is down, and there is no leader yet.", about), "class", "hint", "data-testid", "nobody-to-ask")
		})
	}
	isOpen := m.Panels.Tab == panels.TabCluster
	b.AddGroup("context.cluster", isOpen, func() {
		b.Text(ui.RootContext, "context.cluster", "button", action.ClusterMenu, "type", "button", "class", "to-cluster", "aria-current", fmt.Sprint(isOpen),
			"data-act", string(action.ShowTab), "data-arg", panels.TabCluster, "data-testid", "menu.Cluster", "title", "Change the members, the network and the nodes")
	})
}

// drawSelection names what is selected. For a node, that is a button which ends the selection.
func drawSelection(b *ui.Builder, m *app.Model, about string) {
	const key = "context.about"
	b.AddGroup(key, about, func() {
		id := m.Panels.Selection.Node
		if id == 0 {
			b.Text(ui.RootContext, key, "strong", about, "class", "about")
			return
		}
		b.Text(ui.RootContext, key, "button", about, "type", "button", "class", "about", "aria-label", say.Fill("Deselect {node}", about),
			"data-act", string(action.SelectNode), "data-arg", fmt.Sprint(uint64(id)), "data-testid", "deselect-node")
	})
}

// drawHeal offers to repair the links. Its label is short if room is scarce.
func drawHeal(b *ui.Builder, m *app.Model, isShort bool) {
	heal, _ := m.Dispatcher.ByID(action.Heal)
	if !heal.Enabled() {
		return
	}
	label := heal.Label
	if !isShort {
		label = ui.Either(m.Commands.HasCutLink(), say.Text("Heal the network"), say.Text("Restore the links"))
	}
	b.AddGroup("context.heal", label, func() {
		b.Text(ui.RootContext, "context.heal", "button", label, "type", "button", "data-act", string(heal.ID), "data-testid", "cluster-heal", "title", ui.ActionTitle(heal))
	})
}

// drawRestart offers to restart the nodes that are down.
func drawRestart(b *ui.Builder, m *app.Model) {
	const namesMax = 3
	var down []string
	for i := range m.Session.Frame.Nodes {
		if n := &m.Session.Frame.Nodes[i]; !n.Up {
			down = append(down, n.Name)
		}
	}
	restart, _ := m.Dispatcher.ByID(action.RestartAll)
	if !restart.Enabled() {
		return
	}
	label := restart.Label
	if m.Window.Narrow && len(down) > 1 {
		label = say.Text("Restart")
	} else if len(down) <= namesMax {
		label = say.Fill("Restart {nodes}", say.List(down))
	}
	b.AddGroup("context.restart", label, func() {
		b.Text(ui.RootContext, "context.restart", "button", label, "type", "button", "data-act", string(restart.ID), "data-testid", "cluster-restart", "title", restart.Help)
	})
}

// drawRequestField draws the text field for a client request, and the button Write.
func drawRequestField(b *ui.Builder, m *app.Model) {
	propose, _ := m.Dispatcher.ByID(action.Propose)
	to := say.Text("the leader")
	if id, ok := m.Commands.Recipient(); ok {
		to = ui.NodeName(m, id)
		// Translators: a button; {verb} is its label without a recipient.
		propose.Label = say.Fill("{verb} to {node}", propose.Label, to)
	}
	problem := m.Commands.RequestError
	b.AddGroup("request", [3]string{to, m.Commands.Request, problem}, func() {
		b.Add(ui.RootContext, "request", "label", "class", "field")
		b.Text("request", "request.name", "span", say.Fill("Request to {node}", to), "class", "aside")
		b.Control("request", "request.input", "input", m.Commands.Request,
			"type", "text", "data-input", command.RequestField, "data-enter", string(action.Propose), "data-testid", "request", "spellcheck", "false", "autocomplete", "off",
			"aria-invalid", ui.When(problem != "", "true"), "aria-describedby", ui.When(problem != "", "request-error"))
		if problem != "" {
			b.Text("request", "request.error", "span", problem, "class", "error", "role", "alert", "id", "request-error", "data-testid", "request-error", "title", problem)
		}
	})
	b.ToolButton(ui.RootContext, m, propose)
}
