package scene

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/ui"
)

// drawMenus draws the menu, with its actions if it is open, and the button next to it.
func drawMenus(b *ui.Builder, m *app.Model) {
	buttons := []action.ID{action.Share}
	if b.Look.Column {
		buttons = []action.ID{action.ToggleTools, action.ToggleChallengeTools}
	}
	for _, id := range buttons {
		if a, _ := m.Dispatcher.ByID(id); a.Enabled() || id == action.Share {
			b.ToolButton(ui.RootMenus, m, a)
		}
	}
	const key = "menu.Menu"
	open := m.Dialogs.Menu == action.MainMenu
	var stamp any
	if !open {
		stamp = key
	}
	b.AddGroup(key, stamp, func() {
		b.Add(ui.RootMenus, key, "div", "class", "menu"+ui.When(open, " open"))
		b.Text(key, key+".button", "button", action.MainMenu, "type", "button", "class", "plain", "aria-expanded", fmt.Sprint(open),
			"aria-haspopup", "true", "data-act", string(action.ToggleMenu), "data-arg", action.MainMenu, "data-testid", key)
		if open {
			drawOpenMenu(b, m, key)
		}
	})
}

// drawOpenMenu draws the columns and items of the menu.
func drawOpenMenu(b *ui.Builder, m *app.Model, key string) {
	list := b.Add(key, key+".list", "div", "class", "columns", "data-testid", "menu-list", "role", "group", "aria-label", action.MainMenu)
	isOffered := func(id action.ID) bool {
		belongsToOneMode := id == action.LeaveLesson || id == action.RestartChallenge
		return !belongsToOneMode || ui.IsEnabled(m, id)
	}
	for i, groups := range action.Main.Columns {
		column := b.Add(list, fmt.Sprintf("%s.column.%d", key, i), "div", "class", "column")
		for _, group := range groups {
			drawMenuGroup(b, m, column, group, isOffered)
		}
	}
}

// drawMenuGroup draws the items of a group that are offered, if there are any.
func drawMenuGroup(b *ui.Builder, m *app.Model, parent string, group action.MenuGroup, isOffered func(action.ID) bool) {
	items := slices.DeleteFunc(slices.Clone(group.Items), func(item action.MenuItem) bool { return !isOffered(item.ID) })
	if len(items) == 0 {
		return
	}
	key := "menu.Menu.group." + group.Name
	if group.Folded {
		b.Text(b.Add(parent, key, "details"), key+".name", "summary", group.Name)
	} else {
		b.Add(parent, key, "div", "role", "group", "aria-label", group.Name)
		if group.Name != "" {
			b.Text(key, key+".name", "h3", group.Name, "aria-hidden", "true")
		}
	}
	for _, item := range items {
		drawMenuItem(b, m, key, item)
	}
}

func drawMenuItem(b *ui.Builder, m *app.Model, group string, item action.MenuItem) {
	a, _ := m.Dispatcher.ByID(item.ID)
	key := "menu.Menu." + string(a.ID)
	label, on := a.Label, ""
	if a.On != nil {
		on = fmt.Sprint(a.On())
	}
	if item.Label != "" {
		label = item.Label
	}
	if a.NeedsForm("") && !strings.HasSuffix(label, "…") {
		label = say.Shown(label) + " …"
	}
	b.Add(group, key, "button", "type", "button", "data-act", string(a.ID), "data-testid", key, "title", a.Help,
		"aria-disabled", ui.When(!a.Enabled(), "true"), "aria-pressed", on)
	b.Text(key, key+".label", "span", label)
	if a.Key != "" {
		b.Text(key, key+".key", "kbd", ui.KeyName(a.Key))
	}
}
