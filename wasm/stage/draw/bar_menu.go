package draw

import (
	"cmp"
	"fmt"
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/ui"
)

const barMenuKey = "menu.bar"

// BarMenu draws the bar's menu if it is open: the possible actions on the selected node, and those on the cluster. It repeats
// the bar's buttons only after a right click, which may be far from them.
func BarMenu(b *ui.Builder, m *app.Model) {
	if m.Dialogs.Menu != action.BarMenu {
		return
	}
	offered := map[action.ID]bool{}
	if !m.Dialogs.AtPointer {
		for _, a := range barActions(m) {
			offered[a.ID] = true
		}
	}
	b.AddGroup(barMenuKey, nil, func() {
		b.Add(ui.RootActions, barMenuKey, "div", "class", "bar-menu", "role", "menu", "aria-label", "More actions",
			"tabindex", "-1", "data-focus", "open", "data-testid", "bar-menu")
		if n, ok := m.Panels.SelectedNode(); ok {
			drawMenuColumn(b, m, barMenuKey+".node", n.Name, remainingGroups(m, action.NodeColumn, offered))
		}
		drawMenuColumn(b, m, barMenuKey+".cluster", "Cluster", remainingGroups(m, action.ClusterColumn, offered))
	})
}

// remainingGroups returns the groups with only those actions that are possible and not offered yet. It adds them to offered.
func remainingGroups(m *app.Model, groups []action.MenuGroup, offered map[action.ID]bool) []action.MenuGroup {
	var remaining []action.MenuGroup
	for _, group := range groups {
		var items []action.MenuItem
		for _, item := range group.Items {
			if !offered[item.ID] && ui.IsEnabled(m, item.ID) {
				items = append(items, item)
				offered[item.ID] = true
			}
		}
		if len(items) > 0 {
			group.Items = items
			remaining = append(remaining, group)
		}
	}
	return remaining
}

// drawMenuColumn draws a column of the menu. An open submenu takes the whole column, so it also fits on a phone.
func drawMenuColumn(b *ui.Builder, m *app.Model, key string, title say.Text, groups []action.MenuGroup) {
	b.Add(barMenuKey, key, "div", "role", "group", "aria-label", title)
	b.Text(key, key+".title", "strong", title, "aria-hidden", "true")
	isOpen := func(g action.MenuGroup) bool { return g.Folded && g.Name == m.Dialogs.Submenu }
	if i := slices.IndexFunc(groups, isOpen); i >= 0 {
		groups = groups[i : i+1]
	}
	for i, group := range groups {
		if i > 0 && (!group.Folded || !groups[i-1].Folded) {
			b.Add(key, fmt.Sprintf("%s.rule.%d", key, i), "div", "role", "separator")
		}
		if group.Folded {
			heading := b.Add(key, key+"."+group.Name, "button", "type", "button", "role", "menuitem", "aria-expanded", fmt.Sprint(isOpen(group)),
				"data-act", string(action.ToggleSubmenu), "data-arg", group.Name, "data-testid", "submenu."+group.Name)
			b.Text(heading, heading+".label", "span", group.Name)
			b.LineIcon(heading, ui.IconChevron)
		}
		if group.Folded && !isOpen(group) {
			continue
		}
		for _, item := range group.Items {
			a, _ := m.Dispatcher.ByID(item.ID)
			testID := barMenuKey + "." + string(a.ID)
			b.Text(key, key+"."+string(a.ID), "button", cmp.Or(item.Label, a.Label), "type", "button", "role", "menuitem",
				"title", ui.ActionTitle(a), "data-act", string(a.ID), "data-testid", testID)
		}
	}
}
