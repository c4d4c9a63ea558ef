package scene

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/command"
	"glassraft/wasm/app/panels"
	"glassraft/wasm/app/session"
)

// rowsMax is the number of log rows that a phone shows next to a lesson; the user scrolls to the rest.
const rowsMax = 7

// page sets the attributes from which the style sheet knows how the page looks and which panels are shown.
func (b *builder) page(m *app.Model) {
	b.root(RootPage, "data-theme", m.Appearance.Theme, "data-contrast", when(m.Appearance.HighContrast, "high"),
		"data-motion", when(m.Appearance.ReducedMotion, "none"), "data-present", when(m.Appearance.Presenting, "yes"), "data-tab", m.Panels.Tab,
		"data-act", when(m.Appearance.BlackScreen, string(action.BlackScreen)), // A click anywhere brings the page back.
		"data-lesson", when(m.Lessons.HasLesson(), "yes"), "data-minute", minuteState(m), "data-writing", when(m.Editor.Open && m.Panels.Tab == panels.TabScript, "yes"),
		"data-tall", when(isTall(m), "yes"),
		"data-new", when(m.Navigation.OffersTour, "yes"), "data-logs", when(m.Logs.IsOpen(), "yes"),
		"data-rows", strconv.Itoa(min(len(m.Session.Frame.Nodes), rowsMax)))
}

// isTall reports whether the panel below the logs has their room, too: if the user asks for it, or if a script has gone wrong.
func isTall(m *app.Model) bool {
	return m.Appearance.TallPanel && !m.Lessons.HasLesson() && !m.Appearance.Presenting ||
		m.Panels.Tab == panels.TabScript && !m.Editor.Open && m.Lessons.IsOpen() && m.Lessons.Player().LooksAtDifference()
}

// places draws the buttons next to the page's name: lessons and scripts, for example.
func (b *builder) places(m *app.Model) {
	for _, a := range m.Actions.All() {
		if a.Where == action.WherePlaces {
			here := a.ID == action.ListLessons && m.Lessons.HasLesson() || a.ID == action.ListScripts && m.Lessons.IsOpen() && !m.Lessons.HasLesson()
			b.in("place."+string(a.ID), here, func() {
				b.text(RootPlaces, "place."+string(a.ID), "button", a.Label, "type", "button", "class", "plain", "data-act", string(a.ID), "data-testid", string(a.ID),
					"title", a.Help+keyHint(a.Key), "aria-current", when(here, "true"))
			})
		}
	}
}

// toolbar draws the playback controls. They never move.
func (b *builder) toolbar(m *app.Model) {
	for _, a := range m.Actions.All() {
		if a.Where == action.WhereToolbar {
			b.button(RootToolbar, m, a)
		}
	}
	b.choice(RootToolbar, action.SetSpeed, "Speed", session.SpeedOptions(), fmt.Sprint(m.Session.Speed))
	sizes := session.StepOptions()
	for i := range sizes {
		sizes[i].Label = "step: " + sizes[i].Label
	}
	b.choice(RootToolbar, action.SetStepSize, "Step", sizes, session.StepSizes[m.Session.Step].ID)
}

// choice draws a select whose options are the arguments of an action.
func (b *builder) choice(root string, act action.ID, label string, options []action.Option, value string) {
	id := string(act)
	key := "choice." + id
	moving(b, key, [2]string{id, value}, nil, func() {
		b.add(root, key, "label", "class", "choice-of")
		b.text(key, key+".label", "span", label, "class", "aside")
		b.control(key, key+".select", "select", value, "data-change", id, "data-testid", id)
		for _, o := range options {
			b.text(key+".select", key+"."+o.Value, "option", o.Label, "value", o.Value)
		}
	})
}

// icons are paths in a square of 16 units. They need no translation.
var icons = map[string]string{
	"start": "M4 3v10 M13 3.5 6.5 8l6.5 4.5z",
	"back":  "M11 3 4.5 8l6.5 5z",
	"play":  "M4.5 2.5 13 8l-8.5 5.5z",
	"pause": "M5 3v10 M11 3v10",
	"next":  "M5 3l6.5 5L5 13z",
	"end":   "M12 3v10 M3 3.5 9.5 8 3 12.5z",
}

func (b *builder) button(root string, m *app.Model, a action.Action) {
	label, icon := a.Label, ""
	if root == RootToolbar {
		icon = icons[string(a.ID)]
	}
	if a.ID == action.Play && m.Session.Playing {
		label, icon = "Pause", icons["pause"]
	}
	on := ""
	if a.On != nil {
		on = fmt.Sprint(a.On())
	}
	key := "button." + root + "." + string(a.ID)
	type stamp struct {
		label, icon, on string
		enabled         bool
	}
	enabled := a.Enabled()
	moving(b, key, stamp{label, icon, on, enabled}, nil, func() {
		b.add(root, key, "button", "type", "button",
			"class", strings.TrimSpace(when(a.ID == action.Play, "primary")+when(icon != "" && a.ID != action.Play, " icon")),
			"data-act", string(a.ID), "data-testid", string(a.ID),
			"aria-label", buttonName(a, label, icon),
			"aria-pressed", on,
			"title", a.Help+keyHint(a.Key),
			"aria-disabled", when(!enabled, "true"))
		if icon != "" {
			b.add(key, key+".icon", "svg:svg", "viewBox", "0 0 16 16", "class", "icon", "aria-hidden", "true")
			b.add(key+".icon", key+".path", "svg:path", "d", icon)
		}
		if icon == "" || a.ID == action.Play {
			b.text(key, key+".label", "span", label)
		}
	})
}

// buttonName returns the accessible name of a button that shows an icon or a sign instead of a word,
// and "" for any other button.
func buttonName(a action.Action, label, icon string) string {
	switch {
	case icon != "":
		return label
	case !strings.ContainsFunc(label, unicode.IsLetter):
		return label + " " + a.Help
	}
	return ""
}

func keyHint(key string) string {
	if key == "" {
		return ""
	}
	return " (" + keyName(key) + ")"
}

var keyNames = strings.NewReplacer("ArrowLeft", "Left", "ArrowRight", "Right", "ArrowUp", "Up", "ArrowDown", "Down", "+", " + ")

func keyName(key string) string {
	switch key {
	case " ":
		return "Space"
	case "+":
		return "+"
	case "Ctrl+k":
		return "Ctrl + K"
	}
	if len(key) == 1 && key >= "A" && key <= "Z" {
		return "Shift + " + key
	}
	return keyNames.Replace(key)
}

// clockTime draws the time of the shown moment.
func (b *builder) clockTime(m *app.Model) {
	type stamp struct {
		at, unit string
		hastens  bool
	}
	s := stamp{num(float64(m.Session.Clock) / float64(core.Millisecond)), " ms", m.Session.FastForwarding()}
	if m.Logs.IsOpen() {
		s.at, s.unit = m.Logs.TimeOfDay(m.Session.Frame.Event), ""
	}
	moving(b, "clock.time", s, nil, func() {
		b.add(RootClock, "clock.time", "span", "class", "time"+when(s.hastens, " hastens"), "title", when(s.hastens, "Only heartbeats are happening, so we're playing at six times the speed"))
		b.text("clock.time", "clock.ms", "b", s.at, "data-testid", "time")
		b.text("clock.time", "clock.unit", "span", s.unit)
		b.text("clock.time", "clock.hastens", "span", " ×6", "class", "haste", "aria-hidden", when(!s.hastens, "true"))
	})
}

// clock draws the position in the run.
func (b *builder) clock(m *app.Model) {
	place := [2]int{m.Session.Frame.Event, m.Session.Total()}
	b.in("clock.event", place, func() {
		b.text(RootClock, "clock.event", "span", fmt.Sprintf("event %d of %d", place[0], place[1]), "data-testid", "event")
	})
}

// promises draws the badge that says whether Raft's safety properties hold.
func (b *builder) promises(m *app.Model) {
	violations, undecided := len(m.Session.Checks().Violations()), slices.ContainsFunc(m.Session.Checks().Properties(), m.Session.Checks().Undecided)
	unchecked := slices.ContainsFunc(m.Session.Checks().Properties(), m.Session.Checks().Unchecked)
	b.in("safety.badge", [3]any{violations, undecided, unchecked}, func() {
		text := fmt.Sprintf("%d properties hold", len(m.Session.Checks().Properties()))
		switch {
		case violations > 0:
			text = fmt.Sprintf("%d violated", violations)
		case undecided:
			text = fmt.Sprintf("%d properties hold, 1 undecided", len(m.Session.Checks().Properties())-1)
		case unchecked:
			text = fmt.Sprintf("%d properties hold, 1 not checked", len(m.Session.Checks().Properties())-1)
		}
		b.add(RootSafety, "safety.badge", "button", "type", "button", "class", "badge"+when(violations > 0, " bad"),
			"data-act", string(action.ShowSafety), "data-testid", "safety", "title", "What is checked")
		b.text("safety.badge", "safety.badge.mark", "span", map[bool]string{true: "✗", false: "✓"}[violations > 0], "aria-hidden", "true")
		b.text("safety.badge", "safety.badge.text", "span", text)
	})
}

// behind makes the page behind an open menu inert until the menu is closed.
func (b *builder) behind(m *app.Model) {
	b.root(RootMain, "inert", when(m.Dialogs.Menu != "", "inert"))
}

// menus draws the menus, the open one with its actions, and the buttons next to them.
func (b *builder) menus(m *app.Model) {
	for _, menu := range append(slices.Clip(action.Menus), everyMenu) {
		open := m.Dialogs.Menu == menu.Name
		key := "menu." + menu.Name
		var stamp any
		if !open {
			stamp = menu.Name
		}
		b.in(key, stamp, func() {
			b.add(RootMenus, key, "div", "class", "menu of-"+menu.Name+when(open, " open"))
			b.text(key, key+".button", "button", menu.Name, "type", "button", "class", "plain opens", "aria-expanded", fmt.Sprint(open),
				"aria-haspopup", "true", "data-act", string(action.ToggleMenu), "data-arg", menu.Name, "data-testid", "menu."+menu.Name)
			if open {
				b.menuPage(m, key, menu)
			}
		})
	}
	for _, a := range m.Actions.All() {
		if a.Where == action.WhereBar {
			b.button(RootMenus, m, a)
		}
	}
}

// everyMenu combines all menus and the buttons next to them. A phone shows only this one.
var everyMenu = func() action.Menu {
	all := action.Menu{Name: "Menu", Columns: [][]action.MenuGroup{{{Items: []action.MenuItem{{ID: action.OpenLogs}, {ID: action.Share}, {ID: action.ShowHelp, Label: "Keys, and what the picture means"}}}}}}
	for _, menu := range action.Menus {
		all.Columns = append(all.Columns, menu.Columns...)
	}
	return all
}()

// menuPage draws the groups of an open menu.
func (b *builder) menuPage(m *app.Model, key string, menu action.Menu) {
	list := b.add(key, key+".list", "div", "class", "columns", "data-testid", "menu-list", "role", "group", "aria-label", menu.Name)
	if n, ok := m.Panels.SelectedNode(); ok && menu.Name != "Run" && menu.Name != "View" {
		b.text(list, key+".about", "p", "For "+n.Name+", which is selected", "class", "about")
	}
	for i, groups := range menu.Columns {
		column := b.add(list, fmt.Sprintf("%s.column.%d", key, i), "div", "class", "column")
		for _, group := range groups {
			name := key + ".group." + group.Name
			b.add(column, name, "div", "role", "group", "aria-label", group.Name)
			if group.Name != "" {
				b.text(name, name+".name", "h3", group.Name, "aria-hidden", "true")
			}
			for _, item := range group.Items {
				b.menuItem(m, name, menu.Name, item)
			}
		}
	}
}

func (b *builder) menuItem(m *app.Model, group, menu string, item action.MenuItem) {
	a, _ := m.Actions.ByID(item.ID)
	key := "menu." + menu + "." + string(a.ID)
	label, on := a.Label, ""
	if a.On != nil {
		on = fmt.Sprint(a.On())
	}
	if item.Label != "" {
		label = item.Label
	}
	if a.NeedsForm("") && !strings.HasSuffix(label, "…") {
		label += " …"
	}
	b.add(group, key, "button", "type", "button", "data-act", string(a.ID), "data-testid", "menu."+cmp.Or(a.Menu, menu)+"."+string(a.ID), "title", a.Help,
		"aria-disabled", when(!a.Enabled(), "true"), "aria-pressed", on)
	b.text(key, key+".label", "span", label)
	if a.Key != "" {
		b.text(key, key+".key", "kbd", keyName(a.Key))
	}
}

// notice shows a message of the page that is not about the run.
func (b *builder) notice(m *app.Model) {
	if m.Notices.Output == "" {
		return
	}
	b.in("notice.text", m.Notices.Output, func() {
		b.text(RootNotice, "notice.text", "p", m.Notices.Output, "data-testid", "notice")
	})
}

// context draws the actions below the stage: a request, and those for the selected node or message. A presentation has
// only the latter.
func (b *builder) context(m *app.Model) {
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
		b.request(m, to)
	}
	if about != "" {
		b.in("context.about", about, func() {
			b.text(RootContext, "context.about", "strong", about, "class", "about")
		})
	} else if !m.Lessons.IsOpen() {
		b.in("context.hint", nil, func() {
			b.text(RootContext, "context.hint", "p", "Click a node to see what you can do to it. Draw a line to cut the network.", "class", "hint")
		})
	}
	propose, _ := m.Actions.ByID(action.Propose)
	if request := m.Commands.Request; m.Appearance.Presenting && where == action.WhereNode && propose.Enabled() {
		b.in("context.propose", request, func() {
			b.text(RootContext, "context.propose", "button", "Propose "+request, "type", "button", "data-act", string(propose.ID), "data-testid", string(propose.ID))
		})
	}
	for _, a := range m.Actions.All() {
		if a.Where != "" && a.Where == where && a.Enabled() {
			b.button(RootContext, m, a)
		}
	}
	if where == action.WhereNode && !m.Appearance.Presenting && !propose.Enabled() {
		b.in("context.down", about, func() {
			b.text(RootContext, "context.down", "p", about+" is down, and there is no leader yet.", "class", "hint", "data-testid", "nobody-to-ask")
		})
	}
}

// request draws the field for a request to a node, and its button.
func (b *builder) request(m *app.Model, to string) {
	b.in("request", nil, func() {
		b.add(RootContext, "request", "label", "class", "field")
		b.text("request", "request.name", "span", "Request to "+to, "class", "aside")
		b.control("request", "request.input", "input", m.Commands.Request,
			"type", "text", "data-input", command.RequestField, "data-enter", string(action.Propose), "data-testid", "request", "spellcheck", "false", "autocomplete", "off",
			"aria-invalid", when(m.Commands.RequestError != "", "true"), "aria-describedby", when(m.Commands.RequestError != "", "request-error"))
		if m.Commands.RequestError != "" {
			b.text("request", "request.error", "span", "Write it like this: set x 5. "+m.Commands.RequestError, "class", "error", "role", "alert", "id", "request-error", "data-testid", "request-error")
		}
	})
	a, _ := m.Actions.ByID(action.Propose)
	b.button(RootContext, m, a)
}
