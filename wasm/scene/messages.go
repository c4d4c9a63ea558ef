package scene

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/shape"
	"glassraft/wasm/stage"
)

// drawMessages draws the messages in flight, and their arrows. Each message has both a pill and a dot, and its attribute
// data-form says which one is shown, so that time can pass without a redraw.
func drawMessages(page *builder, m *app.Model) {
	if own := page.Look.Stage.Messages; own != nil {
		own(page, m)
		return
	}
	b := canvasOf(page, m)
	if !b.onlyTimeChanged {
		b.flights = planFlights(b, m)
		drawArrows(b, m)
	} else {
		b.reuse(b.previous[:len(b.previous)-len(b.flights)]...)
	}
	pills := b.layout.choosePills(m, b.flights)
	for i := range b.flights {
		fl, form := &b.flights[i], "dot"
		if slices.Contains(pills, i) {
			form = "pill"
		}
		animated := []shape.Attr{{Name: "transform", Value: moveTo(fl.position(m))}, {Name: "data-form", Value: form}}
		if b.onlyTimeChanged {
			b.reuse(b.previous[len(b.previous)-len(b.flights)+i].WithAnimated(animated))
		} else {
			drawMessage(b, m, fl, animated)
		}
	}
}

// drawArrows draws an arrow for each direction in which a message flies. If a wall is in the way, it is a dotted line
// that ends there.
func drawArrows(b *canvas, m *app.Model) {
	l := &b.layout
	if len(l.Nodes) >= stage.ManyNodes || len(b.flights) == 0 {
		return
	}
	b.addGroup("arrows", nil, func() {
		var paths pathSet
		var drawn [stage.ManyNodes][stage.ManyNodes]bool
		for _, fl := range slices.Backward(b.flights) {
			v := fl.message
			if drawn[v.From][v.To] {
				continue
			}
			drawn[v.From][v.To] = true
			class := "wire " + termClass(v.Term) + when(v.Snapshot, " heavy") + when(isHeartbeat(v) || m.Lessons.Playback().Unimportant(v.ID), " faint")
			start, along, length := l.lane(v.From, v.To, 0)
			tail, tip := start.Plus(along, l.Radius+6), start.Plus(along, length-l.Radius-7)
			switch {
			case length < 2*l.Radius+24: // The nodes are too close together.
			case l.isCut(v.From, v.To):
				paths.forClass(class + " dotted").WriteString(pathThrough(tail, l.wayOfDot(v.From, v.To, 0).To))
			default:
				back := tip.Plus(along, -8)
				paths.forClass(class).WriteString(pathThrough(tail, tip) + pathThrough(back.Plus(along.Right(), -5), tip, back.Plus(along.Right(), 5)))
			}
		}
		b.drawPaths(b.add(RootMessages, "arrows", "svg:g"), "arrows.", paths)
	})
}

// messageState holds everything that the stage shows of a message, except its position and its form.
type messageState struct {
	from, to               core.NodeID
	term                   core.Term
	label, raw             string
	pill                   pill
	response, snapshot     bool
	held, selected, named  bool
	faint, small, arriving bool
}

func drawMessage(b *canvas, m *app.Model, fl *flight, animated []shape.Attr) {
	v := fl.message
	s := messageState{
		from: v.From, to: v.To, term: v.Term, label: v.Description(), raw: v.Raw, pill: fl.pill, response: v.Response, snapshot: v.Snapshot,
		held: v.Held, selected: m.Panels.Selection.Message == v.ID && !fl.arriving, named: b.Look.Marks.hasMessage(v),
		faint: m.Lessons.Playback().Unimportant(v.ID) && !v.Snapshot, small: len(b.layout.Nodes) >= stage.ManyNodes, arriving: fl.arriving,
	}
	key := "msg." + v.Name
	b.addAnimatedGroup(key, s, animated, func() {
		// The accessible name includes the visible words, for those who control the page by voice.
		// Translators: the name of a message for screen readers, to which "says …" and "held" (it does not arrive by itself) may be added.
		words := commas(say.Fill("message from {sender} to {receiver}: {description}", s.from, s.to, s.label),
			when(!strings.HasSuffix(" "+s.label, " "+s.pill.words), say.Fill("says “{label}”", s.pill.words)), when(s.held, "held"))
		pairs := []string{"class", "message " + termClass(s.term) + when(s.snapshot, " snapshot") + when(s.response, " response") +
			when(s.selected, " selected") + when(s.held, " held") + when(s.faint, " faint") + when(s.named, " named") + when(s.arriving, " arriving")}
		if !s.arriving {
			pairs = append(pairs, "role", "button", "tabindex", "0", "aria-pressed", strconv.FormatBool(s.selected),
				"aria-label", words, "data-act", string(action.SelectMessage), "data-arg", v.Name, "data-testid", "message")
		}
		b.add(RootMessages, key, "svg:g", pairs...)
		b.text(key, key+".title", "svg:title", say.Shown(words)+"\n"+s.raw)
		drawMessageShapes(b, key, s)
	})
}

// drawPlainMessage draws the shapes of a message that a mode has placed itself.
func drawPlainMessage(b *canvas, key string, p pill, isSnapshot, isSelected bool) {
	drawMessageShapes(b, key, messageState{pill: p, snapshot: isSnapshot, selected: isSelected})
}

// drawMessageShapes draws a message's dot and its pill. The dot of a snapshot is a small slab.
func drawMessageShapes(b *canvas, key string, s messageState) {
	b.add(key, key+".hit", "svg:circle", "r", "12", "class", "hit")
	if s.snapshot {
		b.drawRoundedBox(key, key+".dot", "outer bead", stage.BoxAround(stage.Pixel{}, 20, 15), 3)
	} else {
		b.add(key, key+".dot", "svg:circle", "r", cmp.Or(when(s.small, "3.5"), "5"), "class", "outer bead")
	}
	p := s.pill
	if s.selected || s.held {
		b.drawRoundedBox(key, key+".ring", "ring", stage.BoxAround(stage.Pixel{}, p.width+8, p.height+8), p.corner+4)
	}
	b.drawRoundedBox(key, key+".pill", "outer pill", stage.BoxAround(stage.Pixel{}, p.width, p.height), p.corner)
	b.text(key, key+".label", "svg:text", p.words, "y", formatCoord(p.typeSize/3), "font-size", formatCoord(p.typeSize), "class", "label")
}

// drawLosses draws a cross where a message was lost: before a wall, before a crashed node, or wherever it was dropped. The
// cross stays for as long as its event is shown, and then fades.
func drawLosses(b *canvas, m *app.Model) {
	l := &b.layout
	if isPlayingFast(m) {
		return
	}
	for _, loss := range m.Stage.Losses() {
		isPast := loss.Event != m.Session.Frame.Event
		if !isPast && m.Session.Gliding() { // The message is still seen in flight.
			continue
		}
		type stamp struct {
			at     stage.Pixel
			scale  float64
			isPast bool
		}
		way := l.wayOfDot(loss.From, loss.To, loss.ID.Copy)
		key, s := "lost."+loss.ID.String(), stamp{way.From.Towards(way.To, loss.Progress), max(l.WallScale, 0.7), isPast}
		b.addGroup(key, s, func() {
			b.add(RootOverlay, key, "svg:path", "d", "M-5 -5l10 10m0 -10l-10 10", "transform", moveTo(s.at)+scaleBy(s.scale), "class", "lost"+when(isPast, " fading"))
		})
	}
}
