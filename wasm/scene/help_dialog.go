package scene

import (
	"fmt"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/ui"
)

// drawHelpDialog draws the legend of the stage and the keyboard shortcuts.
func drawHelpDialog(b *ui.Builder, m *app.Model) {
	b.AddGroup("card", "help"+string(m.Session.Mode().Name()), func() {
		b.DialogHeader("The picture", "")
		if ui.IsEnabled(m, action.OpenManual) { // The single file has no manual.
			row := b.Add("card", "help.manual", "div", "class", "beside")
			b.Text(row, "help.manual.open", "button", "Help: open the manual", "type", "button", "data-act", string(action.OpenManual), "data-testid", "help-manual")
		}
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
	"Next and Back go from stop to stop. A stop is one change, or one that fails to happen, and the words beside the picture say why. With Shift, or the switch on “events”, they go event by event.",
	"Each disc is a node that runs the real library, and its colour is its term. A solid disc is the leader. The ring shows what's left of a node's election timeout.",
	"Pills are messages: solid for a request, hollow for an answer. Dots are heartbeats, or messages that have no room for their words. No message gets through a wall, and a cross marks one that was lost.",
	"A band or halos mark the nodes that a candidate or a leader has counted, and a majority gets a rim. At a stop, a faint arrow is the message that caused it, and a solid one is on its way.",
	"A card shows what a node has just compared or counted. The check that decided is framed, and a click on it leads to that line of etcd/raft.",
	"The table has a row for each node, and the client's replies above their entries. A dashed entry isn't on disk yet, an outlined one isn't committed, and a filled one is. ≠ marks a conflict with the newest leader's log.",
	"The tray is the state machine, and it encloses the entries that are applied. A lid covers the entries in a snapshot, and compaction turns them into one slab.",
}
