package scene

import (
	"fmt"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/dispatch"
	"glassraft/wasm/ui"
)

// drawPalette draws the command palette, which finds actions by name and accepts commands.
func drawPalette(b *ui.Builder, m *app.Model) {
	b.AddGroup("card", nil, func() {
		d := m.Dialogs.Current
		b.Add(ui.RootForm, "card", "div", "class", "card", "data-testid", "palette")
		b.Text("card", "card.title", "h2", "Find an action", "id", "dialog-title", "class", "aside")
		list := m.Dispatcher.Matches()
		top := b.Add("card", "palette.top", "div", "class", "query")
		b.LineIcon(top, ui.IconSearch)
		b.Control(top, "palette.query", "input", d.Values[dialog.QueryField], "type", "text", "data-input", dialog.QueryField,
			"data-testid", "palette-query", "role", "combobox", "aria-expanded", "true", "aria-controls", "palette-list", "aria-label", "Find an action, or type a command",
			"aria-activedescendant", ui.When(len(list) > 0, fmt.Sprintf("palette-%d", d.Cursor)),
			"placeholder", ui.Either(m.Window.Narrow, "Find an action", "Find an action, or type a command: crash 1"),
			"autocapitalize", "off", "autocomplete", "off", "spellcheck", "false")
		// On a touch screen, focus the Close button. Focusing the field would open a keyboard that covers the list.
		b.Text(top, "card.close", "button", "Close", "type", "button", "autofocus", ui.When(m.Window.Touch, "autofocus"),
			"data-act", string(action.CloseDialog), "data-testid", "dialog-close")
		parent := b.Add("card", "palette.list", "div", "role", "listbox", "id", "palette-list", "aria-label", "Actions")
		group := ""
		for i, match := range list {
			if match.Group != group {
				group = match.Group
				parent = drawPaletteGroup(b, m, group)
			}
			drawMatch(b, parent, i, match, d)
		}
		if d.Error != "" {
			b.Text("card", "card.error", "p", d.Error, "class", "error", "role", "alert", "data-testid", "dialog-error")
		} else if len(list) == 0 {
			b.Text("card", "card.none", "p", "None of the actions that are possible now matches.", "class", "hint", "role", "status", "data-testid", "no-match")
		}
	})
}

// drawPaletteGroup begins a group of matches, and returns its key.
func drawPaletteGroup(b *ui.Builder, m *app.Model, name string) string {
	key := "palette.group." + name
	if n, ok := m.Panels.SelectedNode(); ok && name == action.NodeGroup {
		name = n.Name
	}
	b.Add("palette.list", key, "div", "role", "group", "aria-label", name)
	b.Text(key, key+".name", "h3", name, "aria-hidden", "true")
	return key
}

func drawMatch(b *ui.Builder, parent string, index int, match dispatch.Match, d *dialog.Dialog) {
	key, isChosen := fmt.Sprintf("%s.%d", parent, index), index == d.Cursor
	b.Add(parent, key, "div", "role", "option", "id", fmt.Sprintf("palette-%d", index), "aria-selected", fmt.Sprint(isChosen),
		"class", "match"+ui.When(isChosen, " chosen"), "data-reveal", ui.When(isChosen, fmt.Sprint(len(d.Values[dialog.QueryField]))),
		"data-act", string(action.PickMatch), "data-arg", fmt.Sprint(index), "data-testid", "match", "data-match", string(match.Action.ID))
	if match.Command != nil {
		b.Text(key, key+".label", "code", match.Command.String())
		b.Text(key, key+".help", "span", "run this command", "class", "what")
		return
	}
	b.Text(key, key+".label", "span", match.Action.Label)
	b.Text(key, key+".help", "span", match.Action.Help, "class", "what")
	if match.Action.Key != "" {
		b.Text(key, key+".key", "kbd", ui.KeyName(match.Action.Key))
	}
}
