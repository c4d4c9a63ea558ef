package ui

import (
	"fmt"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
)

// Menu draws the columns of a menu, and "Find an action" below them. The entries' keys begin with prefix, and role is their ARIA role or "".
func (b *Builder) Menu(parent string, m *app.Model, prefix, role string, columns [][]action.Group) {
	drawEntry := func(parent string, e action.Entry, icon string) {
		button := m.Dispatcher.Button(e)
		a, on := button.Action, ""
		if a.On != nil {
			on = fmt.Sprint(a.On())
		}
		key := prefix + "." + string(a.ID) + When(e.Arg != "", "."+e.Arg)
		b.Add(parent, key, "button", "type", "button", "role", role, "title", When(e.Arg == "", a.Help),
			"data-act", string(a.ID), "data-arg", button.Arg, "data-testid", key,
			"aria-disabled", When(!button.Enabled, "true"), "aria-pressed", on)
		if icon != "" {
			b.LineIcon(key, icon)
		}
		b.Text(key, key+".label", "span", a.Label)
		if a.Key != "" && e.Arg == "" {
			b.Text(key, key+".key", "kbd", KeyName(a.Key))
		}
	}
	for i, groups := range columns {
		column := b.Add(parent, fmt.Sprintf("%s.column.%d", prefix, i), "div", "class", "column")
		for j, group := range groups {
			key := b.Add(column, fmt.Sprintf("%s.%d", column, j), "div", "role", "group", "aria-label", group.Name)
			b.Text(key, key+".name", "h3", group.Name, "aria-hidden", "true")
			for _, e := range group.Entries {
				drawEntry(key, e, "")
			}
		}
	}
	last := b.Add(parent, prefix+".last", "div", "class", "column across")
	drawEntry(last, action.Entry{ID: action.OpenPalette}, IconSearch)
}
