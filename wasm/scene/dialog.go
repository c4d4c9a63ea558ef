package scene

import (
	"cmp"
	"fmt"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	challengedraw "glassraft/wasm/challenge/draw"
	coursedraw "glassraft/wasm/course/draw"
	logviewdraw "glassraft/wasm/logview/draw"
	"glassraft/wasm/share"
	sharedraw "glassraft/wasm/share/draw"
	"glassraft/wasm/ui"
)

// dialogs has the function that draws each kind of dialog, except forms. A mode may bring its own.
var dialogs = map[dialog.Kind]ui.DrawFunc{
	dialog.Help:      drawHelpDialog,
	dialog.Safety:    drawSafetyDialog,
	dialog.Palette:   drawPalette,
	dialog.Share:     sharedraw.Dialog,
	dialog.Scripts:   coursedraw.ScriptsDialog,
	dialog.SavedRuns: drawSavedRunsDialog,
	dialog.Grades:    challengedraw.GradesDialog,
	dialog.Logs:      logviewdraw.OpenDialog,
}

// drawDialog draws the open dialog, if there is one.
func drawDialog(b *ui.Builder, m *app.Model) {
	d := m.Dialogs.Current
	if d == nil {
		b.SetRoot(ui.RootDialog)
		return
	}
	b.SetRoot(ui.RootDialog, "data-open", "yes", "class", dialogClass(d))
	switch own, usual := b.Look.Dialogs[d.Kind], dialogs[d.Kind]; {
	case own != nil:
		own(b, m)
	case usual != nil:
		usual(b, m)
	default:
		drawFormDialog(b, m)
	}
}

// dialogClass returns the class of a dialog that has a size of its own, or "".
func dialogClass(d *dialog.Dialog) string {
	switch d.Kind {
	case dialog.Palette:
		return "palette"
	case dialog.Grades:
		return "grading"
	case dialog.Share:
		return ui.When(d.Values[share.ValueWay] == share.WayQRCode && d.Values[share.ValueQRCode] != "", "code")
	}
	return ""
}

// drawFormDialog draws the form that asks for the arguments of an action.
func drawFormDialog(b *ui.Builder, m *app.Model) {
	d := m.Dialogs.Current
	b.AddGroup("card", nil, func() {
		b.DialogHeader(trimEllipsis(d.Action.Label), d.Action.Help)
		for _, f := range d.Action.Fields {
			drawField(b, m, f)
		}
		if d.Error != "" && d.Field == "" {
			b.Text("card", "card.error", "p", d.Error, "class", "error", "role", "alert", "data-testid", "dialog-error")
		}
		if d.Action.Commands != nil {
			b.Text("card", "card.line", "code", cmp.Or(d.Preview(), "…"), "class", "line", "data-testid", "dialog-line", "title", "The command of the script language that this stands for")
		}
		b.DialogFooter(trimEllipsis(d.Action.Label))
		if a, is := m.Dispatcher.ByID(d.Action.Alternative); is {
			b.Text("card.ends", "card.instead", "button", trimEllipsis(a.Label), "type", "button", "title", a.Help,
				"data-act", string(a.ID), "data-arg", d.Values[d.Action.Fields[0].Name], "data-testid", "dialog-instead")
		}
	})
}

// drawField draws a field of a form with its label, and its hint or error.
func drawField(b *ui.Builder, m *app.Model, f action.Field) {
	d := m.Dialogs.Current
	key := "field." + cmp.Or(f.TestID, f.Name)
	value := d.Values[f.Name]
	invalid := d.Error != "" && d.Field == f.Name
	describedBy := ""
	if invalid {
		describedBy = key + "-error"
	} else if f.Hint != "" {
		describedBy = key + "-hint"
	}
	row := b.Add("card", key, "label", "class", "row"+ui.When(f.Kind == action.CheckboxField, " check"))
	common := []string{"data-input", f.Name, "data-testid", key, "aria-describedby", describedBy, "aria-invalid", ui.When(invalid, "true"), "autocomplete", "off", "spellcheck", "false"}
	input := key + ".input"
	if f.Kind != action.CheckboxField {
		b.Text(row, key+".label", "span", f.Label, "class", "name")
	}
	switch f.Kind {
	case action.SelectField:
		b.Control(row, input, "select", value, common...)
		for _, o := range f.Options() {
			b.Text(input, input+"."+o.Value, "option", o.Label, "value", o.Value)
		}
	case action.CheckboxField:
		b.Control(row, input, "input", value, append(common, "type", "checkbox")...)
		b.Text(row, key+".label", "span", f.Label)
	case action.NumberField:
		b.Control(row, input, "input", value, append(common, "type", "text", "inputmode", "numeric")...)
	default:
		b.Control(row, input, "input", value, append(common, "type", "text")...)
	}
	switch {
	case invalid:
		b.Text("card", key+".error", "p", d.Error, "id", key+"-error", "class", "error", "role", "alert", "data-testid", "dialog-error")
	case f.Hint != "":
		b.Text("card", key+".hint", "p", f.Hint, "id", key+"-hint", "class", "hint")
	}
}

// trimEllipsis returns the label of an action that opens a dialog as it is shown, without its " …".
func trimEllipsis(label string) string {
	return strings.TrimRight(say.Shown(label), " …")
}

// drawHelpDialog draws the legend of the stage and the keyboard shortcuts.
func drawHelpDialog(b *ui.Builder, m *app.Model) {
	b.AddGroup("card", "help"+string(m.Session.Mode().Name()), func() {
		b.DialogHeader("The picture", "")
		for i, text := range stageLegend {
			b.Text("card", fmt.Sprintf("help.picture.%d", i), "p", text, "class", "about")
		}
		// Translators: the keys of the keyboard.
		b.Text("card", "help.keys.title", "h3", "Keys")
		keys := b.Add("card", "help.keys", "dl", "class", "keys")
		if b.Look.HelpKeys != nil {
			b.Look.HelpKeys(b, m, keys)
		} else {
			for _, a := range m.Dispatcher.All() {
				b.ActionKey(keys, a)
			}
		}
		b.Text(keys, "help.digits", "dt", "1 to 9")
		b.Text(keys, "help.digits.text", "dd", "Select a node")
		b.DialogFooter("")
	})
}

// stageLegend explains the shapes and colours on the stage.
var stageLegend = []say.Text{
	"Each disc is a node that runs the real library, and its colour is its term. A solid disc is the leader. The ring shows what's left of a node's election timeout. A candidate has a dot for each vote that it needs.",
	"Pills are messages: solid for a request, hollow for an answer. Dots are heartbeats, or messages that have no room for their words. No message gets through a wall, and a cross marks one that was lost.",
	"In the logs, the large number of an entry is its term. A dashed entry isn't on disk yet, an outlined one isn't committed, and a filled one is. ≠ marks a conflict with the newest leader's log.",
	"The tray is the state machine, and it encloses the entries that are applied. A lid covers the entries in a snapshot, and compaction turns them into one slab.",
}

// drawSafetyDialog lists the checked properties, what each one means, and where it is violated.
func drawSafetyDialog(b *ui.Builder, m *app.Model) {
	b.AddGroup("card", nil, func() {
		b.DialogHeader("What is checked", "")
		b.Text("card", "safety.when", "p", "The page checks these after every event. Linearizability is about the replies to clients, so it's checked when the run pauses.", "class", "about")
		if m.Session.History().Config().CheckSteps {
			b.Text("card", "safety.steps", "p", "This run also checks each step of a node against Raft's rules. A rule is listed only if a step breaks it.", "class", "about")
		}
		list := b.Add("card", "safety.list", "dl", "class", "safety")
		for _, p := range append(m.Session.Checks().BrokenStepRules(), m.Session.Checks().Properties()...) {
			name := p.String()
			v, bad := m.Session.Checks().FirstViolation(p)
			mark := "✓ "
			switch {
			case bad:
				mark = "✗ "
			case m.Session.Checks().Undecided(p), m.Session.Checks().Unchecked(p):
				mark = "? "
			}
			b.Text(list, "safety."+name, "dt", mark+say.Shown(name), "class", ui.When(bad, "error"))
			dd := b.Add(list, "safety."+name+".about", "dd")
			b.Text(dd, dd+".text", "span", p.Meaning())
			if m.Session.Checks().Undecided(p) {
				b.Text(dd, dd+".undecided", "span", " "+say.Shown(say.Text("Undecided: the requests could have happened in too many orders to try them all.")), "data-testid", "safety-undecided")
			}
			if m.Session.Checks().Unchecked(p) {
				b.Text(dd, dd+".unchecked", "span", " "+say.Shown(say.Text("Not checked: the state machine is not the key-value store, so the correct replies are unknown.")))
			}
			if !bad {
				continue
			}
			b.Text(dd, dd+".broken", "span", " "+ui.Spaced(say.Fill("Broken at event {event}: {reason}", v.Event, v.Reason)), "class", "error", "data-testid", "safety-broken")
			b.Text(dd, dd+".go", "button", "Go there", "type", "button", "data-act", string(action.GoToEvent), "data-arg", fmt.Sprint(v.Event), "data-testid", "safety-go")
		}
		b.DialogFooter("")
	})
}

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
		}
	})
}
