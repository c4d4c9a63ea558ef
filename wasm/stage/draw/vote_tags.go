package draw

import (
	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// voteTag returns the words on the tag at the foot of a follower, or "" if it has none. Small nodes have no room for one, and rows
// say it above the log.
func (l *Layout) voteTag(n *view.Node) say.Text {
	if l.nodeDetail() == detailNumber || l.HasRows() {
		return ""
	}
	return ui.VoteText(n)
}

func (l *Layout) voteTagSize() float64 { return max(13*l.nodeScale(), 11) }

func (l *Layout) voteTagBox(id core.NodeID, words say.Text) stage.Box {
	size, at := l.voteTagSize(), l.NodePosition(id)
	width, height := float64(ui.ShownLength(words))*size*0.54+12, size*1.5
	at.Y = min(at.Y+l.Radius*0.72+height/2, l.Size.Height-height/2-1)
	at.X = max(min(at.X, l.Size.Width-width/2-1), width/2+1)
	return stage.BoxAround(at, width, height)
}

// drawVoteTag says whom a follower has voted for. Screen readers hear it in the node's name.
func drawVoteTag(b *Canvas, n *view.Node) {
	words := b.Layout.voteTag(n)
	if words == "" {
		return
	}
	key, box, size := "voted."+n.ID.String(), b.Layout.voteTagBox(n.ID, words), b.Layout.voteTagSize()
	b.AddGroup(key, [3]any{words, box, n.Term}, func() {
		b.Add(ui.RootNodes, key, "svg:g", "class", "voted "+ui.TermClass(n.Term), "aria-hidden", "true", "data-testid", key)
		b.RoundedBox(key, key+".box", "", box, 5)
		b.Text(key, key+".words", "svg:text", words,
			"x", ui.Coord((box.Left+box.Right)/2), "y", ui.Coord(box.Bottom-size*0.42), "font-size", ui.Coord(size))
	})
}
