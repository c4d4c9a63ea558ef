package scene

import (
	"fmt"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/command"
)

// drawContextBar draws the bar below the stage: the request field, and the actions for the selected node or message. A
// presentation has no request field.
func drawContextBar(b *builder, m *app.Model) {
	where, about, to := action.Where(""), "", "the leader"
	if v, ok := m.Panels.SelectedMessage(); ok {
		where, about = action.WhereMessage, fmt.Sprintf("%v → %v", v.From, v.To)
	} else if n, ok := m.Panels.SelectedNode(); ok {
		where, about = action.WhereNode, n.Name
		if n.Up {
			to = n.Name
		}
	}
	if !m.Appearance.Presenting {
		drawRequestField(b, m, to)
	}
	if about != "" {
		b.addGroup("context.about", about, func() {
			b.text(RootContext, "context.about", "strong", about, "class", "about")
		})
	} else if !m.Lessons.IsOpen() {
		b.addGroup("context.hint", nil, func() {
			b.text(RootContext, "context.hint", "p", "Click a node to see what you can do to it. Draw a line to cut the network.", "class", "hint")
		})
	}
	propose, _ := m.Dispatcher.ByID(action.Propose)
	if request := m.Commands.Request; m.Appearance.Presenting && where == action.WhereNode && propose.Enabled() {
		b.addGroup("context.propose", request, func() {
			b.text(RootContext, "context.propose", "button", "Propose "+request, "type", "button", "data-act", string(propose.ID), "data-testid", string(propose.ID))
		})
	}
	for _, a := range m.Dispatcher.All() {
		if a.Where != "" && a.Where == where && a.Enabled() {
			drawToolButton(b, RootContext, m, a)
		}
	}
	if where == action.WhereNode && !m.Appearance.Presenting && !propose.Enabled() {
		b.addGroup("context.down", about, func() {
			b.text(RootContext, "context.down", "p", about+" is down, and there is no leader yet.", "class", "hint", "data-testid", "nobody-to-ask")
		})
	}
}

// drawRequestField draws the text field for a client request, and the Propose button.
func drawRequestField(b *builder, m *app.Model, to string) {
	b.addGroup("request", nil, func() {
		b.add(RootContext, "request", "label", "class", "field")
		b.text("request", "request.name", "span", "Request to "+to, "class", "aside")
		b.control("request", "request.input", "input", m.Commands.Request,
			"type", "text", "data-input", command.RequestField, "data-enter", string(action.Propose), "data-testid", "request", "spellcheck", "false", "autocomplete", "off",
			"aria-invalid", when(m.Commands.RequestError != "", "true"), "aria-describedby", when(m.Commands.RequestError != "", "request-error"))
		if m.Commands.RequestError != "" {
			b.text("request", "request.error", "span", "Write it like this: set x 5. "+m.Commands.RequestError, "class", "error", "role", "alert", "id", "request-error", "data-testid", "request-error")
		}
	})
	a, _ := m.Dispatcher.ByID(action.Propose)
	drawToolButton(b, RootContext, m, a)
}
