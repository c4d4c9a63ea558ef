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
		list := b.Add("card", "help.picture", "ol", "class", "parts")
		for i, text := range pictureParts {
			b.Text(list, fmt.Sprintf("help.picture.%d", i), "li", text)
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

// pictureParts explains the numbers in the screenshot of docs/page.md, which has the same list.
var pictureParts = []say.Text{
	"The headline tells the current stop: one change, or one that fails to happen. The sentence says why.",
	"The card shows what a node has compared or counted. A click on the framed check leads to that line of etcd/raft.",
	"Each disc is a node, and its colour is its term. The leader is solid, and a thick edge is the time left until a timeout.",
	"A band holds the nodes that a leader or a candidate has counted. A majority gets a rim.",
	"Pills and dots are messages. A faint arrow is the one that caused the stop.",
	"Each chip is a client's request, with its outcome.",
	"Each row is a node's log. A dashed entry isn't on disk yet, an outlined one isn't committed, and a filled one is.",
	"The tray is the state machine. It encloses the entries that the node has applied.",
	"A lid covers the entries in a snapshot, and compaction turns them into one slab.",
	"The bar writes and reads. Click a node or a message to act on it, or draw a wall between the nodes.",
	"Next and Back go from stop to stop, or with Shift by events. The timeline leads to any moment.",
}
