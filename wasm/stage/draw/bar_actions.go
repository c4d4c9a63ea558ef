package draw

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// nodeButtons are the actions that the bar can offer for a selected node, the likeliest first.
var nodeButtons = []action.ID{
	action.ShutDown,
	action.Restart,
	action.UnfreezeNode,
	action.Heal,
	action.Promote,
	action.Crash,
	action.Campaign,
	action.Compact,
	action.Snapshot,
	action.Isolate,
	action.FreezeNode,
}

// buttonPlaces is the order of those buttons. An action and its opposite are neighbours, so that one takes the other's place.
var buttonPlaces = []action.ID{
	action.Crash,
	action.Restart,
	action.ShutDown,
	action.Campaign,
	action.Promote,
	action.Snapshot,
	action.Compact,
	action.Isolate,
	action.Heal,
	action.FreezeNode,
	action.UnfreezeNode,
}

// barActions returns the actions that have a button in the bar, besides Write and Read.
func barActions(m *app.Model) []action.Action {
	if _, ok := m.Panels.SelectedMessage(); ok {
		return possibleActions(m, action.DeliverMessage, action.HoldMessage, action.ReleaseMessage, action.DropMessage, action.DuplicateMessage)
	}
	if n, ok := m.Panels.SelectedNode(); ok {
		var likely []action.ID
		for _, id := range nodeButtons {
			if isLikely(m, n, id) {
				likely = append(likely, id)
			}
		}
		actions := possibleActions(m, likely...)
		actions = actions[:min(len(actions), buttonsThatFit(m, actions))]
		slices.SortFunc(actions, func(a, b action.Action) int {
			return slices.Index(buttonPlaces, a.ID) - slices.Index(buttonPlaces, b.ID)
		})
		return actions
	}
	if m.Commands.WeatherUndoesRepairs() {
		return possibleActions(m, action.ShutDown)
	}
	repairs := possibleActions(m, action.ShutDown, action.Heal, action.RestartAll)
	if m.Window.Narrow {
		return repairs[:min(len(repairs), 1)]
	}
	return repairs
}

// isLikely reports whether an action on the selected node deserves a button if it is possible.
func isLikely(m *app.Model, n *view.Node, id action.ID) bool {
	switch id {
	case action.Promote:
		return n.Standing == view.StandingLearner
	case action.Crash:
		return n.ID != m.Session.RemovedLeader()
	case action.Campaign:
		return n.Role != core.Leader.String() && n.Standing == view.StandingVoter
	case action.Snapshot:
		return !ui.IsEnabled(m, action.Compact)
	case action.Isolate:
		return n.Up && !m.Commands.HasCutLink()
	}
	return true
}

// possibleActions returns those of the actions that are possible now, with their labels for the bar.
func possibleActions(m *app.Model, ids ...action.ID) []action.Action {
	var actions []action.Action
	for _, id := range ids {
		if a, _ := m.Dispatcher.ByID(id); a.Enabled() {
			a.Label = barLabel(m, &a)
			actions = append(actions, a)
		}
	}
	return actions
}

// barLabel returns the label of an action, with the nodes that it applies to if they need not be selected.
func barLabel(m *app.Model, a *action.Action) string {
	const namesMax = 3
	switch a.ID {
	case action.ShutDown:
		return say.Fill("Shut down {node}", ui.NodeName(m, m.Session.RemovedLeader()))
	case action.Heal:
		if !m.Commands.HasCutLink() && !m.Window.Narrow {
			return say.Text("Restore the links")
		}
	case action.RestartAll:
		if m.Window.Narrow {
			return say.Text("Restart")
		}
		var down []string
		for i := range m.Session.Frame.Nodes {
			if n := &m.Session.Frame.Nodes[i]; !n.Up {
				down = append(down, n.Name)
			}
		}
		if len(down) <= namesMax {
			return say.Fill("Restart {nodes}", say.List(down))
		}
	}
	return a.Label
}

// buttonsThatFit returns how many buttons the bar has room for. On a phone, the weather takes the place of the only one.
func buttonsThatFit(m *app.Model, actions []action.Action) int {
	// The sizes follow context.css.
	const (
		buttonsMax      = 5
		fontPx          = 14.0
		presentedFontPx = 18.0
		fixedEm         = 27.0 // the margins, the request, the selection and the menu's button
		weatherEm       = 16.0
		paddingEm       = 2.3 // around the label of a button, with the gap
	)
	hasWeather := m.Commands.WeatherName() != ""
	roomEm := m.Stage.Size().Width/fontPx - fixedEm
	switch {
	case m.Window.Narrow && hasWeather:
		return 0
	case m.Window.Narrow:
		return 1
	case m.Appearance.Presenting:
		roomEm = m.Stage.Size().Width/presentedFontPx - fixedEm
	}
	if hasWeather {
		roomEm -= weatherEm
	}
	for i := range min(len(actions), buttonsMax) {
		roomEm -= stage.TextWidth(say.Shown(actions[i].Label), 1) + paddingEm
		if roomEm < 0 {
			return max(i, 1)
		}
	}
	return buttonsMax
}
