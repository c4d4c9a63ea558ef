package scene

import (
	"fmt"
	"slices"
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/command"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/ui"
)

// faultsForm draws the sections of the "Faults and clients" dialog.
type faultsForm struct {
	*ui.Builder
	dialog   *dialog.Dialog
	isRandom bool // random faults are selected
}

func drawFaultsDialog(b *ui.Builder, m *app.Model) {
	d := m.Dialogs.Current
	f := faultsForm{b, d, d.Values["level"] != command.NoRandomFaults}
	b.AddGroup("card", nil, func() {
		b.DialogHeader(trimEllipsis(d.Action.Label), "")
		f.drawNetwork()
		f.drawLevel(m.Window.Touch)
		f.drawClients()
		if d.Error != "" {
			b.Text("card", "card.error", "p", d.Error, "id", "faults-error", "class", "error", "role", "alert",
				"data-reveal", "error", "data-testid", "dialog-error")
		}
		b.DialogFooter(d.Action.SubmitLabel)
	})
}

func (f faultsForm) drawNetwork() {
	row := f.section("card", "Latency", "Elections need a round trip within the election timeout.")
	f.number(row, "latency-min", say.ShownAs("between two numbers", "to"), false)
	f.number(row, "latency-max", say.ShownAs("after a field", "ms"), false)
	shares := f.Add("card", "faults.shares", "div", "class", "shares")
	f.number(f.section(shares, "Messages lost", ""), "loss", "%", false)
	f.number(f.section(shares, "Duplicated", ""), "duplicate", "%", false)
	f.number(f.section(shares, "Out of order", ""), "reorder", "%", false)
}

// drawLevel draws the buttons that choose the level of random faults. On a touch screen, the selected button gets the
// focus, because focusing a text field would open the on-screen keyboard.
func (f faultsForm) drawLevel(isTouch bool) {
	field := f.field("level")
	row := f.section("card", field.Label, "Crashes, cut links and lost messages. They add to the settings above, and to your own faults.")
	levels := f.Add(row, "faults.levels", "div", "class", "levels")
	for _, o := range field.Options() {
		f.Text(levels, levels+"."+o.Value, "button", o.Label, "type", "button", "aria-pressed", fmt.Sprint(o.Value == f.dialog.Values["level"]),
			"autofocus", ui.When(isTouch && o.Value == f.dialog.Values["level"], "autofocus"),
			"data-act", string(action.SetField), "data-arg", "level="+o.Value, "data-testid", "level."+o.Value)
	}
	f.Text(row, row+".for", "span", say.ShownAs("before a duration", "for"))
	f.number(row, "for", say.ShownAs("after a field", "s"), !f.isRandom)
}

func (f faultsForm) drawClients() {
	row := f.section("card", f.field("count").Label, say.Fill("Each writes or reads {count} times.", command.ClientOperations))
	stepper := f.Add(row, "faults.stepper", "div", "class", "stepper")
	count, _ := strconv.Atoi(f.dialog.Values["count"])
	step := func(id, sign string, label say.Text, to int) {
		f.Text(stepper, stepper+"."+id, "button", sign, "type", "button", "aria-label", label, "aria-disabled", ui.When(to < 0, "true"),
			"data-act", string(action.SetField), "data-arg", fmt.Sprint("count=", to), "data-testid", id)
	}
	step("fewer-clients", "−", "Fewer clients", count-1)
	f.number(stepper, "count", "", false)
	step("more-clients", "+", "More clients", count+1)
}

// section draws a name, a row for controls and a hint. It returns the row's key.
func (f faultsForm) section(parent string, name, hint say.Text) string {
	key := f.Add(parent, "faults."+name, "div", "role", "group", "aria-label", name)
	f.Text(key, key+".name", "span", name, "class", "name")
	row := f.Add(key, key+".row", "div", "class", "amounts")
	if hint != "" {
		f.Text(key, key+".hint", "p", hint, "class", "hint")
	}
	return row
}

// number draws a numeric field, followed by a word such as its unit.
func (f faultsForm) number(row, name, after string, isDisabled bool) {
	key, isWrong := "field."+name, f.dialog.Field == name
	f.Control(row, key+".number", "input", f.dialog.Values[name], "type", "text", "inputmode", "decimal", "autocomplete", "off",
		"data-input", name, "data-testid", key, "aria-label", f.field(name).Label, "disabled", ui.When(isDisabled, "disabled"),
		"aria-invalid", ui.When(isWrong, "true"), "aria-describedby", ui.When(isWrong, "faults-error"))
	if after != "" {
		f.Text(row, key+".after", "span", after)
	}
}

func (f faultsForm) field(name string) action.Field {
	fields := f.dialog.Action.Fields
	return fields[slices.IndexFunc(fields, func(field action.Field) bool { return field.Name == name })]
}
