package scene

import (
	"glassraft/core/say"
	"glassraft/wasm/app/action"
)

// drawDialogHeader begins a dialog with its title and, optionally, a description.
func (b *builder) drawDialogHeader(title, text say.Text) {
	b.add(RootForm, "card", "div", "class", "card", "data-testid", "dialog")
	b.text("card", "card.title", "h2", title, "id", "dialog-title")
	if text != "" {
		b.text("card", "card.text", "p", text, "class", "about")
	}
}

// drawDialogFooter draws a dialog's buttons: Close if submit is "", otherwise Cancel and a submit button with that
// label.
func (b *builder) drawDialogFooter(submit say.Text) {
	row := b.add("card", "card.ends", "div", "class", "ends")
	b.text(row, "card.close", "button", either(submit == "", "Close", "Cancel"), "type", "button", "data-act", string(action.CloseDialog), "data-testid", "dialog-close")
	if submit != "" {
		b.text(row, "card.submit", "button", submit, "type", "submit", "class", "primary", "data-testid", "dialog-submit")
	}
}

// drawActionKey adds an action to the help's list of keys, if it has a key.
func (b *builder) drawActionKey(list string, a action.Action) {
	if a.Key != "" {
		b.text(list, "help."+string(a.ID), "dt", keyName(a.Key), "translate", "no")
		b.text(list, "help."+string(a.ID)+".text", "dd", a.Help)
	}
}
