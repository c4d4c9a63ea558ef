package ui

import (
	"glassraft/core/say"
	"glassraft/wasm/app/action"
)

// DialogHeader begins a dialog with its title and, optionally, a description.
func (b *Builder) DialogHeader(title, text say.Text) {
	b.Add(RootForm, "card", "div", "class", "card", "data-testid", "dialog")
	b.Text("card", "card.title", "h2", title, "id", "dialog-title")
	if text != "" {
		b.Text("card", "card.text", "p", text, "class", "about")
	}
}

// DialogFooter draws a dialog's buttons: Close if submit is "", otherwise Cancel and a submit button with that
// label.
func (b *Builder) DialogFooter(submit say.Text) {
	row := b.Add("card", "card.ends", "div", "class", "ends")
	b.Text(row, "card.close", "button", Either(submit == "", "Close", "Cancel"), "type", "button", "data-act", string(action.CloseDialog), "data-testid", "dialog-close")
	if submit != "" {
		b.Text(row, "card.submit", "button", submit, "type", "submit", "class", "primary", "data-testid", "dialog-submit")
	}
}

// ActionKey adds the action's keyboard shortcut, if it has one, to the list in the help dialog.
func (b *Builder) ActionKey(list string, a action.Action) {
	if a.Key != "" {
		b.Text(list, "help."+string(a.ID), "dt", KeyName(a.Key), "translate", "no")
		b.Text(list, "help."+string(a.ID)+".text", "dd", a.Help)
	}
}
