package draw

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	game "glassraft/wasm/mode/challenge"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/picture/stage"
	stagedraw "glassraft/wasm/picture/stage/draw"
	"glassraft/wasm/ui"
)

// Time stands still in a challenge, so a message's position can't show when it will arrive. Instead, each message is
// parked at a free position, on an arrow from its sender to its receiver. If the link's lane (the straight line on
// which messages normally fly) is full, the arrow bends. The oldest message on a link is nearest to the receiver.

// parked is a message on the stage of a challenge.
type parked struct {
	message *view.Message
	pill    stagedraw.Pill
	isDot   bool
	isFaded bool // its receiver is down
	at      stage.Pixel
	target  stage.Box // the clickable area; targets overlap only if the stage is full
}

const (
	// touchSize is the preferred height of a pill's target, which suits a finger. pointerSize is the fallback.
	touchSize, pointerSize = 44, 28
	// dotSize is the size of the smallest target, that of a dot.
	dotSize = 24
	// parkedMax limits the messages on the stage. The list of possible moves has the others.
	parkedMax = 60
	// parkedPillsMax limits the messages that are drawn as pills with a label. Older messages are drawn as dots.
	parkedPillsMax = 18
	// parkedCargoMax is the number of messages above which pills don't show their cargo (an entry or a snapshot).
	parkedCargoMax = 4
)

// parkMessages finds a position on the stage for the messages of a frame.
func parkMessages(l *stagedraw.Layout, m *app.Model, f *view.Frame) (list []parked) {
	messages := f.Messages[:min(len(f.Messages), parkedMax)]
	if l.HasRows() {
		return parkInRows(l, f, messages)
	}
	var taken []stage.Box
	for i := range messages {
		v := &messages[i]
		if !l.IsOnStage(v) || v.From == v.To {
			continue
		}
		ahead, behind, opposite := 0.0, 0.0, false
		for j := range messages {
			switch other := &messages[j]; {
			case other.From == v.To && other.To == v.From:
				opposite = true
			case other.From != v.From || other.To != v.To:
			case j < i:
				ahead++
			case j > i:
				behind++
			}
		}
		p := parked{message: v, pill: l.NewPill(l.Labels(v)[0], v.Snapshot)}
		wanted := 0.44 + 0.75*(behind-ahead)/(ahead+behind+2) // A little before the middle, so that the arrow's head stays free.
		mayBePill := len(messages)-i <= parkedPillsMax
		fits := func(pill stagedraw.Pill) bool {
			p.pill = pill
			return park(l, &p, taken, wanted, opposite, touchSize, 1) || park(l, &p, taken, wanted, opposite, pointerSize, 2)
		}
		to, ok := f.Node(v.To)
		p.isFaded = ok && !to.Up
		loaded, hasCargo := l.PillWithCargo(m, v)
		mayShowCargo := hasCargo && !p.isFaded && len(messages) <= parkedCargoMax
		isPill := mayShowCargo && fits(loaded)
		for _, label := range l.Labels(v) {
			isPill = isPill || mayBePill && fits(l.NewPill(label, v.Snapshot))
		}
		if !isPill {
			p.isDot = true
			_ = park(l, &p, taken, wanted, opposite, dotSize, 14) || park(l, &p, nil, wanted, opposite, dotSize, 14)
		}
		list, taken = append(list, p), append(taken, p.target)
	}
	return list
}

// rowMessagesMax is the number of dots that fit to the left of a node.
const rowMessagesMax = 8

// parkInRows parks each message to the left of its receiver. If there are too many, it leaves out the newest.
func parkInRows(l *stagedraw.Layout, f *view.Frame, messages []view.Message) (list []parked) {
	var counts, placed [core.NodesMax + 1]int // by receiver
	for i := range messages {
		if v := &messages[i]; l.IsOnStage(v) && v.From != v.To && counts[v.To] < rowMessagesMax {
			counts[v.To]++
			labels := l.Labels(v)
			pill := l.NewPill(labels[len(labels)-1], false)
			list = append(list, parked{message: v, pill: pill, isFaded: !f.Nodes[v.To-1].Up})
		}
	}
	for i := range list {
		p, to := &list[i], list[i].message.To
		shape := p.pill
		at, fits := l.PositionInRow(to, shape, placed[to], counts[to])
		p.isDot = !fits
		if p.isDot && counts[to] <= 2 { // One or two dots may have room for finger-sized targets.
			shape = stagedraw.Pill{Width: touchSize, Height: dotSize}
			at, fits = l.PositionInRow(to, shape, placed[to], counts[to])
		}
		placed[to]++
		p.at, p.target = at, stage.BoxAround(at, dotSize, dotSize)
		if fits {
			p.target = stage.BoxAround(at, max(shape.Width, touchSize), min(l.Pitch/float64(counts[to]), touchSize))
		}
	}
	return list
}

// park moves p to the free position nearest to the wanted one, and reports whether it found any. wanted is a fraction
// of the way from the sender to the receiver, and height is the height of p's target. The position can be up to detours
// steps to either side of the lane. opposite means that messages also travel in the other direction; park then prefers
// the right side.
func park(
	l *stagedraw.Layout,
	p *parked,
	taken []stage.Box,
	wanted float64,
	opposite bool,
	height float64,
	detours int,
) (found bool) {
	const sideStep, stops = 16, 12
	start, along, length := l.Lane(p.message.From, p.message.To, 0)
	shape := p.pill
	width := max(shape.Width+4, height)
	if p.isDot {
		shape, width = stagedraw.Pill{Width: 16, Height: 16, Corner: 8}, height
	}
	height = max(height, shape.Height)
	p.at = start.Plus(along, length/2)
	p.target = stage.BoxAround(p.at, width, height)
	least := math.Inf(1)
	for side := -detours; side <= detours; side++ {
		aside := float64(side) * sideStep
		detour := math.Abs(aside)
		if opposite {
			detour = math.Abs(aside-sideStep) + max(-aside, 0)*2
		}
		for stop := 1.0; stop < stops; stop++ {
			open := length - 2*l.Radius
			cost := detour*1.5 + math.Abs(stop/stops-wanted)*open
			at := start.Plus(along, l.Radius+open*stop/stops).Plus(along.Right(), aside)
			box := stage.BoxAround(at, width, height)
			if cost < least && l.HasRoom(shape, at) && !slices.ContainsFunc(taken, box.Overlaps) {
				least, found, p.at, p.target = cost, true, at, box
			}
		}
	}
	return found
}

// arrow returns the SVG path of an arrow from a message's sender, through the parked message, to its receiver.
func arrow(l *stagedraw.Layout, p *parked) string {
	if l.HasRows() {
		return l.RowArrow(p.message, p.at)
	}
	start, along, length := l.Lane(p.message.From, p.message.To, 0)
	end := start.Plus(along, length)
	tail, tip := start.Plus(start.Direction(p.at), l.Radius+6), end.Plus(end.Direction(p.at), l.Radius+7)
	bend := min(tail.Distance(p.at), tip.Distance(p.at)) / 2
	before, after := p.at.Plus(along, -bend), p.at.Plus(along, bend)
	curve := func(control, to stage.Pixel) string {
		return "Q" + ui.PathThrough(control)[1:] + " " + ui.PathThrough(to)[1:]
	}
	return ui.PathThrough(tail) + curve(before, p.at) + curve(after, tip) + stagedraw.ArrowHead(tip, after.Direction(tip))
}

// drawParkedMessages draws the messages of a challenge. It also draws those that the last move removed, so that the
// style sheet can animate them: they fly to their receiver or fade out. A new message flies in from its sender.
func drawParkedMessages(page *ui.Builder, m *app.Model) {
	b, s := boardOf(page, m), m.Challenges.Mode()
	l := &b.Layout
	isLit := func(p *parked) bool {
		return s.Pointed.Message == p.message.ID || m.Panels.Selection.Message == p.message.ID
	}
	b.AddGroup("arrows", nil, func() {
		b.Add(ui.RootMessages, "arrows", "svg:g")
		for i := range b.parked {
			p := &b.parked[i]
			class := "wire " + ui.TermClass(p.message.Term) +
				ui.When(isLit(p), " lit") +
				ui.When(p.isFaded && !isLit(p), " faint") +
				ui.When(l.IsCut(p.message.From, p.message.To), " dotted")
			b.Add("arrows", "arrow."+p.message.Name, "svg:path",
				"d", arrow(l, p),
				"class", class)
		}
	})
	list := b.parked
	if s.Before != nil && !m.Appearance.ReducedMotion && len(s.Before.Nodes) <= len(l.Nodes) {
		list = parkMessages(l, m, s.Before)
		for i := range list {
			isSame := func(p parked) bool { return p.message.ID == list[i].message.ID }
			if j := slices.IndexFunc(b.parked, isSame); j >= 0 {
				list[i] = b.parked[j]
			}
		}
		for _, p := range b.parked {
			if _, old := s.Before.Message(p.message.ID); !old {
				list = append(list, p)
			}
		}
	}
	for i := range list {
		drawParkedMessage(b, m, s, &list[i])
	}
}

func drawParkedMessage(b *board, m *app.Model, s *game.Mode, p *parked) {
	v, piece := p.message, panels.Selection{Message: p.message.ID}
	key, from, at := "parked."+v.Name, b.Layout.NodePosition(v.From), p.at
	_, isHere := m.Session.Frame.Message(v.ID)
	isNew := false
	if s.Before != nil {
		_, old := s.Before.Message(v.ID)
		isNew = !old
	}
	if !isHere && !s.HasJustDropped() {
		at = b.Layout.NodePosition(v.To)
	}
	isChosen := m.Panels.Selection == piece
	isMarked, letter := isChosen || s.Pointed == piece, letterOf(m, piece)
	b.AddGroup(key, nil, func() {
		b.Add(ui.RootMessages, key, "svg:g", "transform", ui.MoveTo(from), "aria-hidden", ui.When(!isHere, "true"))
		class := "message parked " + ui.TermClass(v.Term) +
			ui.When(v.Snapshot && !p.pill.HasCargo(), " snapshot") +
			ui.When(v.Response, " response") +
			ui.When(isMarked, " selected") +
			ui.When(p.isFaded, " faded") +
			ui.When(isNew, " sent") +
			ui.When(!isHere, " arriving")
		pairs := []string{
			"transform", ui.MoveTo(at.Plus(from, -1)),
			"data-form", ui.Either(p.isDot && !isMarked, "dot", "pill"),
			"class", class,
		}
		if isHere {
			description := ui.Semicolons(v.Description(), m.Challenges.Details(piece))
			pairs = append(pairs,
				"role", "button",
				"tabindex", "0",
				"aria-pressed", strconv.FormatBool(isChosen),
				"aria-label", ui.Labelled(strings.TrimSpace(p.pill.ShownWords()+" "+letter), description),
				"data-act", string(action.SelectMessage),
				"data-arg", v.Name,
				"data-point", v.Name,
				"data-testid", "message",
				"data-link", fmt.Sprintf("%d>%d", uint64(v.From), uint64(v.To)))
		}
		shape := b.Add(key, key+".shape", "svg:g", pairs...)
		target := stage.BoxAround(stage.Pixel{}, p.target.Right-p.target.Left, p.target.Bottom-p.target.Top)
		b.RoundedBox(shape, key+".target", "target", target, 8)
		stagedraw.PlainMessage(b.Canvas, shape, p.pill, v.Snapshot, isMarked)
		if letter != "" {
			var corner stage.Pixel // On a dot, the letter is centred and covers the dot.
			if !p.isDot || isMarked {
				corner = stage.Pixel{X: max(-p.pill.Width/2, letterRadius-at.X), Y: -p.pill.Height/2 - 3}
			}
			drawLetter(b, shape, shape+".lettered", letter, corner)
		}
	})
}
