package draw

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/command"
	"glassraft/wasm/ui"
)

// SVG paths for LineIcon.
const (
	iconMore    = "M2.5 8h.01 M8 8h.01 M13.5 8h.01"
	iconWeather = "M4 10a3 3 0 0 1 0-6a4 4 0 0 1 7.7 0a3 3 0 0 1 .3 6z M5 12.5l-1 2.5 M8.5 12.5l-1 2.5 M12 12.5l-1 2.5"
)

// ContextBar draws the bar below the stage: the request and its recipient, the selection, the likeliest actions, the button
// for all others, and the weather.
func ContextBar(b *ui.Builder, m *app.Model) {
	node, hasNode := m.Panels.SelectedNode()
	message, hasMessage := m.Panels.SelectedMessage()
	hasSelection := hasNode || hasMessage
	isUnused := b.Look.Stage.NoRequests && !hasSelection
	b.SetRoot(ui.RootContext, "class", "context"+ui.When(isUnused, " unused")+ui.When(hasMessage, " of-message"))
	drawRequest(b, m)
	switch {
	case hasMessage:
		name := fmt.Sprintf("%v → %v", message.From, message.To)
		drawSelection(b, name, false, action.Invocation{ID: action.SelectMessage, Arg: message.Name})
	case hasNode:
		drawSelection(b, node.Name, node.Up, action.Invocation{ID: action.SelectNode, Arg: fmt.Sprint(uint64(node.ID))})
	}
	for _, a := range barActions(m) {
		b.ToolButton(ui.RootContext, m, a)
	}
	drawMenuButton(b, m.Dialogs.Menu == action.BarMenu)
	if !hasSelection && !b.Look.Stage.NoHint {
		b.AddGroup("context.hint", true, func() {
			b.Text(ui.RootContext, "context.hint", "p", "Click a node, or draw a wall.", "class", "hint")
		})
	}
	drawWeather(b, m)
}

// drawRequest draws the field for a request, Write and Read, and the recipient unless that is the selected node.
func drawRequest(b *ui.Builder, m *app.Model) {
	to := say.Text("the leader")
	recipient, hasRecipient := m.Commands.Recipient()
	if hasRecipient {
		to = ui.NodeName(m, recipient)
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
	for _, id := range []action.ID{action.Propose, action.Read} {
		a, _ := m.Dispatcher.ByID(id)
		b.ToolButton(ui.RootContext, m, a)
	}
	if hasRecipient && recipient == m.Panels.Selection.Node {
		return
	}
	b.AddGroup("context.recipient", to, func() {
		text := ui.Either(hasRecipient, say.Fill("at {node}", to), say.Text("no leader"))
		b.Text(ui.RootContext, "context.recipient", "span", text, "class", "recipient", "data-testid", "recipient")
	})
}

// drawSelection names what is selected, on a button that ends the selection.
func drawSelection(b *ui.Builder, name string, isRecipient bool, toggle action.Invocation) {
	const key = "context.about"
	b.AddGroup(key, [3]any{name, isRecipient, toggle}, func() {
		text := ui.Either(isRecipient, say.Fill("at {node}", name), name)
		help := say.Fill("Deselect {node}", name)
		label := ui.Either(isRecipient, ui.Labelled(text, help), help)
		b.Add(ui.RootContext, key, "button", "type", "button", "class", "about", "title", help, "aria-label", label,
			"data-act", string(toggle.ID), "data-arg", toggle.Arg, "data-testid", "end-selection")
		b.Text(key, key+".name", "span", text, "data-names", name+"=chosen")
		b.LineIcon(key, ui.IconCross)
	})
}

func drawMenuButton(b *ui.Builder, isOpen bool) {
	const key = "context.more"
	b.AddGroup(key, isOpen, func() {
		b.Add(ui.RootContext, key, "button", "type", "button", "class", "to-menu", "aria-label", "More actions", "title", "More actions",
			"aria-haspopup", "menu", "aria-expanded", fmt.Sprint(isOpen),
			"data-act", string(action.ToggleMenu), "data-arg", action.BarMenu, "data-testid", "menu.bar")
		b.LineIcon(key, iconMore)
	})
}

// drawWeather draws the weather while it lasts, as a button that ends it.
func drawWeather(b *ui.Builder, m *app.Model) {
	const key = "context.weather"
	name := m.Commands.WeatherName()
	if name == "" {
		return
	}
	const second = 1000 * core.Millisecond
	left := m.Session.Weather().Weather.Until - m.Session.Frame.Now
	seconds := int((left + second - 1) / second)
	b.AddGroup(key, [2]any{name, seconds}, func() {
		end, _ := m.Dispatcher.ByID(action.EndWeather)
		b.Add(ui.RootContext, key, "button", "type", "button", "class", "weather", "title", end.Help, "data-act", string(end.ID), "data-testid", string(end.ID))
		b.LineIcon(b.Add(key, key+".cloud", "span", "class", "cloud"), iconWeather)
		b.Text(key, key+".name", "strong", name)
		b.Text(key, key+".left", "span", say.Fill("{seconds} s left", seconds), "class", "time-left")
		b.Text(key, key+".end", "span", end.Label, "class", "aside")
		b.LineIcon(key, ui.IconCross)
	})
}
