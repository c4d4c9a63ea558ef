package scene

import (
	"fmt"
	"slices"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/ui"
)

// drawMenus draws the header's menu and the button beside it: Share, or the tools toggle of a lesson or a challenge.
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
	isLeftOut := func(e action.Entry) bool {
		switch e.ID {
		case action.LeaveLesson, action.RestartChallenge: // Show these only in their own mode.
			return !ui.IsEnabled(m, e.ID)
		case action.Share, action.OpenLogs: // Omit these if the header already shows them.
			return !m.Window.Narrow && !b.Look.Column
		}
		return false
	}
	columns := make([][]action.Group, len(action.MainColumns))
	for i, groups := range action.MainColumns {
		for _, group := range groups {
			group.Entries = slices.DeleteFunc(slices.Clone(group.Entries), isLeftOut)
			columns[i] = append(columns[i], group)
		}
	}
	b.Menu(list, m, key, "", columns)
}
