package scene

import (
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/logview"
)

// drawMemberDetails shows what the logs of a real cluster say about one of its members.
func drawMemberDetails(b *builder, m *app.Model, n *view.Node) {
	b.text("inspect", "inspect.title", "h3", say.Shown(labelled(either(n.Up, n.Name, say.Fill("{node} is down", say.Verbatim(n.Name))), n.DownReason)), "data-testid", "inspector-title", "translate", "no")
	list := b.add("inspect", "member", "dl", "class", "facts")
	for _, fact := range logview.Facts(m.Session.Frame, n) {
		b.text(list, "member."+fact.Name, "dt", fact.Name)
		b.text(list, "member."+fact.Name+".value", "dd", fact.Value, "translate", "no")
	}
	b.text("inspect", "member.hint", "p", "? means that the logs do not show it.", "class", "hint")
}
