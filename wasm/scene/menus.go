package scene

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/ui"
)

// drawMenus draws the menus, the open one with its actions, and the buttons next to them.
func drawMenus(b *ui.Builder, m *app.Model) {
	menus := append(slices.Clip(action.Menus), phoneMenu)
	if b.Look.Column {
		for _, id := range []action.ID{action.ToggleTools, action.ToggleChallengeTools} {
			if tools, _ := m.Dispatcher.ByID(id); tools.Enabled() {
				b.ToolButton(ui.RootMenus, m, tools)
			}
		}
		menus = []action.Menu{columnMenu}
	}
	for _, menu := range menus {
		open := m.Dialogs.Menu == menu.Name
		key := "menu." + menu.Name
		var stamp any
		if !open {
			stamp = menu.Name
		}
		b.AddGroup(key, stamp, func() {
			b.Add(ui.RootMenus, key, "div", "class", "menu of-"+menu.Name+ui.When(open, " open"))
			b.Text(key, key+".button", "button", menu.Name, "type", "button", "class", "plain", "aria-expanded", fmt.Sprint(open),
				"aria-haspopup", "true", "data-act", string(action.ToggleMenu), "data-arg", menu.Name, "data-testid", "menu."+menu.Name)
			if open {
				drawOpenMenu(b, m, key, menu)
			}
		})
	}
	for _, a := range m.Dispatcher.All() {
		if a.Where == action.WhereBar && !b.Look.Column {
			b.ToolButton(ui.RootMenus, m, a)
		}
	}
}

// phoneMenu combines all menus and the buttons next to them. It is the only menu on a phone.
var phoneMenu = func() action.Menu {
	all := action.Menu{
		Name: say.Text("Menu"),
		Columns: [][]action.MenuGroup{{{Items: []action.MenuItem{
			{ID: action.OpenLogs},
			{ID: action.Share},
			{ID: action.ShowHelp, Label: say.Text("Keys, and what the picture means")},
		}}}},
	}
	for _, menu := range action.Menus {
		all.Columns = append(all.Columns, menu.Columns...)
	}
	return all
}()

// columnMenu is the only menu of a lesson or a challenge. It also has the ways into the page.
var columnMenu = func() action.Menu {
	ways := []action.MenuItem{
		{ID: action.ListLessons},
		{ID: action.Challenges},
		{ID: action.GoToFreePlay},
		{ID: action.LeaveLesson},
		{ID: action.RestartChallenge},
		{ID: action.ShowSafety},
	}
	menu := action.Menu{Name: phoneMenu.Name, Columns: slices.Clone(phoneMenu.Columns)}
	menu.Columns[0] = []action.MenuGroup{{Items: slices.Concat(ways, menu.Columns[0][0].Items)}}
	return menu
}()

// drawOpenMenu draws the columns and items of an open menu.
func drawOpenMenu(b *ui.Builder, m *app.Model, key string, menu action.Menu) {
	list := b.Add(key, key+".list", "div", "class", "columns", "data-testid", "menu-list", "role", "group", "aria-label", menu.Name)
	changesCluster := menu.Name == action.ClusterMenu || menu.Name == phoneMenu.Name
	n, selected := m.Panels.SelectedNode()
	switch {
	case changesCluster && selected:
		b.Text(list, key+".about", "p", say.Fill("For {node}, which is selected", n.Name), "class", "about")
	case changesCluster:
		b.Text(list, key+".about", "p", "Select a node to see what you can do to it", "class", "about")
	}
	isLeftOut := func(item action.MenuItem) bool {
		if item.ID == action.LeaveLesson || item.ID == action.RestartChallenge { // Each belongs to one mode.
			return !ui.IsEnabled(m, item.ID)
		}
		if action.MenuOf(item.ID) != action.ClusterMenu {
			return false
		}
		return !ui.IsEnabled(m, item.ID) || !action.FitsSelection(item.ID, selected)
	}
	for i, groups := range menu.Columns {
		column := b.Add(list, fmt.Sprintf("%s.column.%d", key, i), "div", "class", "column")
		for _, group := range groups {
			var items []action.MenuItem
			for _, item := range group.Items {
				if !isLeftOut(item) {
					items = append(items, item)
				}
			}
			if len(items) == 0 {
				continue
			}
			name := key + ".group." + group.Name
			b.Add(column, name, "div", "role", "group", "aria-label", group.Name)
			if group.Name != "" {
				b.Text(name, name+".name", "h3", group.Name, "aria-hidden", "true")
			}
			for _, item := range items {
				drawMenuItem(b, m, name, menu.Name, item)
			}
		}
		if menu.Name == action.ClusterMenu && i == len(menu.Columns)-1 {
			drawMenuItem(b, m, b.Add(column, key+".more", "div"), menu.Name, action.MenuItem{
				ID:    action.OpenPalette,
				Label: say.Text("All other actions …"),
			})
		}
	}
}

func drawMenuItem(b *ui.Builder, m *app.Model, group, menu string, item action.MenuItem) {
	a, _ := m.Dispatcher.ByID(item.ID)
	key := "menu." + menu + "." + string(a.ID)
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
	b.Add(group, key, "button", "type", "button", "data-act", string(a.ID), "data-testid", "menu."+cmp.Or(a.MenuTestID, menu)+"."+string(a.ID), "title", a.Help,
		"aria-disabled", ui.When(!a.Enabled(), "true"), "aria-pressed", on)
	b.Text(key, key+".label", "span", label)
	if a.Key != "" {
		b.Text(key, key+".key", "kbd", ui.KeyName(a.Key))
	}
}
