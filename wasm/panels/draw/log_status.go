package draw

import (
	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/ui"
)

// status is the line above a log on a phone. It says what the small node beside the log has no room for.
type status struct {
	role   say.Text
	term   core.Term
	detail say.Text
}

// describeStatus returns a node's status. groupOf has each node's side of the walls, which need no words.
func describeStatus(f *view.Frame, n *view.Node, groupOf []int, withValues bool) status {
	var unreachable []string
	for _, link := range f.Links {
		if link.Cut && link.From == n.ID && groupOf[link.To] == groupOf[n.ID] {
			unreachable = append(unreachable, link.To.String())
		}
	}
	return status{n.Role, n.Term, ui.Commas(
		ui.When(n.Paused || n.Stuck, "frozen"),
		ui.When(n.Standing == view.StandingLearner, view.StandingLearner),
		ui.VoteText(n),
		ui.When(withValues && n.Up, joinValues(n.Values, " ")),
		ui.When(len(unreachable) > 0, say.Fill("can’t reach {nodes}", say.Commas(unreachable))),
	)}
}

func (s status) draw(b *ui.Builder, head string) {
	line := b.Add(head, head+".status", "span", "class", "status")
	b.Text(line, line+".role", "span", ui.Spaced(s.role))
	b.Text(line, line+".term", "b", ui.Spaced(ui.TermText(s.term)), "class", ui.TermClass(s.term))
	b.Text(line, line+".detail", "span", s.detail, "class", "detail")
}
