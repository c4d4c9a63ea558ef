package draw

import (
	"strconv"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// This file has the decision card's marks on the stage: its tail, and the requests that were decided.

// decidedRequest is a request that stays before its receiver, with a tick or a cross.
type decidedRequest struct {
	*view.Decision
	at     stage.Pixel
	pill   Pill
	isOpen bool // it shows where the candidate's log ends
}

// The size of an open vote request, and the height of its head.
const openWidth, openHeight, openHead = 128, 66, 26

// placeDecided finds a place for each request as near to its receiver as possible. Messages in flight then keep clear of it.
func (l *Layout) placeDecided(list []*view.Decision, shown *view.Decision) {
	for _, d := range list {
		if !l.IsOnStage(d.Message) || len(l.Nodes) >= stage.ManyNodes {
			continue
		}
		r := decidedRequest{Decision: d, pill: l.NewPill(l.briefs(d.Message)[0], false)}
		isVote := d.Kind == view.DecideVote || d.Kind == view.DecidePreVote
		fits := false
		if d == shown && isVote && l.showsLogs && d.Message.Index > 0 {
			r.at, fits = l.placeBeforeReceiver(d.Message, Pill{Width: openWidth + 8, Height: openHeight + 8, Corner: 12})
			r.isOpen = fits
		}
		if !fits {
			r.at, fits = l.placeBeforeReceiver(d.Message, Pill{Width: r.pill.Width + 12, Height: r.pill.Height + 10, Corner: 14})
		}
		if fits {
			l.decided, l.taken = append(l.decided, r), append(l.taken, r.box(8))
		}
	}
}

// box returns the request's shape, with a margin on each side.
func (r *decidedRequest) box(margin float64) stage.Box {
	if r.isOpen {
		return stage.BoxAround(r.at, openWidth+margin, openHeight+margin)
	}
	return stage.BoxAround(r.at, r.pill.Width+margin, r.pill.Height+margin)
}

func (l *Layout) placeBeforeReceiver(v *view.Message, p Pill) (at stage.Pixel, fits bool) {
	const step = 4
	start, along, length := l.Lane(v.From, v.To, 0)
	for distance := length - l.Radius - 20; distance > length*0.45; distance -= step {
		if at = start.Plus(along, distance); l.HasRoom(p, at) {
			return at, true
		}
	}
	return at, false
}

// Decided draws the requests that were decided. A click on one shows its card.
func Decided(page *ui.Builder, m *app.Model) {
	b := CanvasOf(page, m)
	for _, r := range b.Layout.decided {
		key, isShown := "decided."+r.Message.Name, r.Decision == m.Cards.Shown()
		start, along, length := b.Layout.Lane(r.Peer, r.Node, 0)
		tail, tip := start.Plus(along, b.Layout.Radius+6), start.Plus(along, length-b.Layout.Radius-7)
		b.AddGroup(key+".wire", [3]any{tail, tip, r.Term}, func() {
			back := tip.Plus(along, -8)
			head := ui.PathThrough(back.Plus(along.Right(), -5), tip, back.Plus(along.Right(), 5))
			b.Add(ui.RootLinks, key+".wire", "svg:path", "d", ui.PathThrough(tail, tip)+head, "class", "wire faint "+ui.TermClass(r.Term))
		})
		b.AddGroup(key, [2]any{r, isShown}, func() { drawDecided(b, key, r, isShown) })
	}
}

func drawDecided(b *Canvas, key string, r decidedRequest, isShown bool) {
	v, accepted, box := r.Message, r.Outcome == view.Passed, r.box(0)
	words, lines := say.Shown(r.pill.Words), []say.Text(nil)
	if r.isOpen {
		lines = []say.Text{say.Text("my log ends at"), say.Fill("index {index}, term {term}", v.Index, v.LogTerm)}
	}
	for _, line := range lines {
		words += " " + say.Shown(line)
	}
	verdict := say.Fill(say.Text(ui.Either(accepted, "accepted by {node}", "not accepted by {node}")), r.Node)
	b.Add(ui.RootOverlay, key, "svg:g", "class", "decided "+ui.TermClass(v.Term), "role", "button", "tabindex", "0",
		"aria-label", ui.Commas(words, verdict), "aria-pressed", strconv.FormatBool(isShown),
		"data-act", string(action.ShowCard), "data-arg", v.Name, "data-testid", "decided")
	line := func(name string, text say.Text, y float64) {
		b.Text(key, key+"."+name, "svg:text", ui.Spaced(text), "x", ui.Coord(r.at.X), "y", ui.Coord(y),
			"font-size", ui.Coord(r.pill.typeSize), "class", name)
	}
	if r.isOpen {
		b.RoundedBox(key, key+".pill", "pill", box, 12)
		b.RoundedBox(key, key+".body", "body", stage.Box{Left: box.Left + 1, Top: box.Top + openHead, Right: box.Right - 1, Bottom: box.Bottom - 1}, 11)
		line("label", r.pill.Words, box.Top+18)
		line("intro", lines[0], box.Top+openHead+16)
		line("end", lines[1], box.Top+openHead+32)
	} else {
		b.RoundedBox(key, key+".pill", "pill", box, r.pill.Corner)
		line("label", r.pill.Words, r.at.Y+r.pill.typeSize/3)
	}
	corner := stage.Pixel{X: box.Right - 3, Y: box.Top}
	rounding := 4.0
	if accepted {
		rounding = 9
	}
	b.RoundedBox(key, key+".badge", ui.Either(accepted, "yes", "no"), stage.BoxAround(corner, 18, 18), rounding)
	b.Add(key, key+".sign", "svg:path", "d", ui.Either(accepted, ui.IconCheck, ui.IconCross), "class", "sign",
		"transform", ui.MoveTo(corner.Plus(stage.Pixel{X: 1, Y: 1}, -5.6))+ui.ScaleBy(0.7))
}

// drawCardTail draws a halo around the node that decided. If the card stands beside the stage, a tail leads there.
func drawCardTail(b *Canvas, m *app.Model) {
	l, d := &b.Layout, m.Cards.Shown()
	if d == nil || !b.Look.Parts.Has(ui.PartCard) {
		return
	}
	const halfWidth = 22
	node, end := l.NodePosition(d.Node), ui.CardTailEnd(l.Size, b.Look.CardLevel(m))
	hasTail := b.Look.Column && !l.HasRows()
	b.AddGroup("tail", [4]any{node, end, hasTail, l.Radius}, func() {
		b.Add(ui.RootLinks, "tail", "svg:g", "class", "card-tail", "data-testid", "decision-tail")
		b.Add("tail", "tail.halo", "svg:circle", "cx", ui.Coord(node.X), "cy", ui.Coord(node.Y), "r", ui.Coord(l.Radius*1.22))
		if hasTail {
			wedge := ui.PathThrough(end.Plus(stage.Pixel{Y: 1}, -halfWidth), node, end.Plus(stage.Pixel{Y: 1}, halfWidth))
			b.Add("tail", "tail.wedge", "svg:path", "d", wedge)
		}
	})
}
