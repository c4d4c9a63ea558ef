package draw

import (
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/mode/logview"
	"glassraft/wasm/ui"
)

// drawMemberDetails shows what the logs of a real cluster say about one of its members.
func drawMemberDetails(b *ui.Builder, m *app.Model, n *view.Node) {
	title := ui.Either(n.Up, n.Name, say.Fill("{node} is down", say.Verbatim(n.Name)))
	b.Text("inspect", "inspect.title", "h3", say.Shown(ui.Labelled(title, n.DownReason)),
		"data-testid", "inspector-title",
		"translate", "no")
	list := b.Add("inspect", "member", "dl", "class", "facts")
	for _, fact := range logview.Facts(m.Session.Frame, n) {
		b.Text(list, "member."+fact.Name, "dt", fact.Name)
		b.Text(list, "member."+fact.Name+".value", "dd", fact.Value, "translate", "no")
	}
	b.Text("inspect", "member.hint", "p", "? means that the logs do not show it.", "class", "hint")
}
