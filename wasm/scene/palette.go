package scene

import (
	"fmt"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/ui"
)

// drawPalette draws the command palette, which finds actions by name and accepts commands.
func drawPalette(b *ui.Builder, m *app.Model) {
	b.AddGroup("card", nil, func() {
		d := m.Dialogs.Current
		b.Add(ui.RootForm, "card", "div", "class", "card", "data-testid", "palette")
		b.Text("card", "card.title", "h2", "Find an action", "id", "dialog-title", "class", "aside")
		list := m.Dispatcher.Matches()
		b.Control("card", "palette.query", "input", d.Values[dialog.QueryField], "type", "text", "data-input", dialog.QueryField,
			"data-testid", "palette-query", "role", "combobox", "aria-expanded", "true", "aria-controls", "palette-list", "aria-label", "Find an action, or type a command",
			"aria-activedescendant", ui.When(len(list) > 0, fmt.Sprintf("palette-%d", d.Cursor)),
			"placeholder", "Find an action, or type a command: crash 1", "autocomplete", "off", "spellcheck", "false")
		b.Add("card", "palette.list", "div", "role", "listbox", "id", "palette-list", "aria-label", "Actions")
		for i, offer := range list {
			key := fmt.Sprintf("palette.%d", i)
			b.Add("palette.list", key, "div", "role", "option", "id", fmt.Sprintf("palette-%d", i), "aria-selected", fmt.Sprint(i == d.Cursor),
				"class", "match"+ui.When(i == d.Cursor, " chosen"), "data-act", string(action.PickMatch), "data-arg", fmt.Sprint(i), "data-testid", "match")
			if offer.Command != nil {
				b.Text(key, key+".label", "code", offer.Command.String())
				b.Text(key, key+".help", "span", "run this command", "class", "what")
				continue
			}
			b.Text(key, key+".label", "span", offer.Action.Label)
			b.Text(key, key+".help", "span", offer.Action.Help, "class", "what")
			if offer.Action.Key != "" {
				b.Text(key, key+".key", "kbd", ui.KeyName(offer.Action.Key))
			}
		}
		if d.Error != "" {
			b.Text("card", "card.error", "p", d.Error, "class", "error", "role", "alert", "data-testid", "dialog-error")
		} else if len(list) == 0 {
			b.Text("card", "card.none", "p", "No action matches.", "class", "hint", "role", "status", "data-testid", "no-match")
		}
	})
}
