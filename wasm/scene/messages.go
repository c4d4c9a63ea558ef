package scene

import (
	"fmt"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
)

// messagesDrawnMax limits the messages that are drawn. Viewers cannot tell more apart, and drawing more would take longer than
// an animation frame.
const messagesDrawnMax = 300

// If more than labelledMax messages are in flight, none has a label. Heartbeats do not count and have no labels,
// because there are many and they are all alike.
const (
	labelledMax       = 6
	labelledNarrowMax = 2 // replaces labelledMax on a stage that is narrower than narrowWidth
	narrowWidth       = 480
)

// messagePosition returns the position of a message at a time. During a lesson's playback, a message may arrive before
// it is due.
func (l layout) messagePosition(m *app.Model, v *view.Message, at core.Time) point {
	part, arrives := m.Lessons.Playback().FlightProgress(v)
	if !arrives {
		part = flightProgress(v, at)
	}
	return l.pointOnLink(v.From, v.To, v.ID.Copy, part)
}

// drawMessages draws the messages in flight and places their labels.
func drawMessages(b *builder, m *app.Model) {
	l := b.layout
	if b.onlyTimeChanged {
		for i, g := range b.previous {
			b.reuse(g.withAnimated([]Attr{{"transform", translate(l.messagePosition(m, b.messages[i], m.Session.Clock))}}))
		}
		return
	}
	labelled := 0
	for i := range m.Session.Frame.Messages {
		if wantsLabel(m, &m.Session.Frame.Messages[i]) {
			labelled++
		}
	}
	limit := labelledMax
	if l.size.Width < narrowWidth {
		limit = labelledNarrowMax
	}
	shown := m.Session.Frame.Messages[:min(len(m.Session.Frame.Messages), messagesDrawnMax)]
	// Place the labels for the moment of the event, so that they keep their sides until the next one.
	now := m.Session.Frame.Now
	var occupied []box
	if labelled <= limit {
		occupied = l.occupiedBoxes(m)
		for i := range shown {
			if v := &shown[i]; l.isOnStage(v) {
				occupied = append(occupied, centredBox(l.messagePosition(m, v, now), 2*messageRadius, 20))
			}
		}
	}
	hasLabel := map[[2]core.NodeID]bool{} // links that already have a label
	for i := range shown {
		v := &shown[i]
		if !l.isOnStage(v) {
			continue
		}
		link := [2]core.NodeID{v.From, v.To}
		side := l.preferredLabelSide(v)
		label := m.Panels.Selection.Message == v.ID
		if labelled <= limit && wantsLabel(m, v) && !hasLabel[link] {
			at := l.messagePosition(m, v, now)
			if free, ok := l.findLabelSide(at, side, v.Label, occupied); ok {
				side, label = free, true
				occupied = append(occupied, labelBox(at, side, v.Label))
			}
		}
		hasLabel[link] = hasLabel[link] || label
		drawMessage(b, m, l, v, side, label, "")
	}
	// While the clock is animated towards the last step, the messages that the step
	// delivered or lost are still drawn in flight.
	if m.Session.Gliding() && m.Session.Glide.To > m.Session.Glide.From {
		for i := range m.Session.Before.Messages[:min(len(m.Session.Before.Messages), messagesDrawnMax)] {
			v := &m.Session.Before.Messages[i]
			if _, still := m.Session.Frame.Message(v.ID); !still && l.isOnStage(v) {
				drawMessage(b, m, l, v, labelRight, false, "arriving")
			}
		}
	}
}

// wantsLabel reports whether a message should have a label: heartbeats and dimmed messages have none.
func wantsLabel(m *app.Model, v *view.Message) bool {
	return messageShape(v) != "beat" && !m.Lessons.Playback().Unimportant(v.ID)
}

// messageState holds everything that the stage shows of a message, except its position.
type messageState struct {
	from, to                  core.NodeID
	term                      core.Term
	kind, label, raw, state   string
	entries                   int
	response, reject, held    bool
	labelled, selected        bool
	faint, small, highlighted bool
	side                      labelSide
}

// isOnStage reports whether a message is drawn on the stage. A message that never leaves
// its node, or whose receiver does not exist, is only in the list of next events.
func (l layout) isOnStage(v *view.Message) bool {
	return !v.Local && v.To > 0 && int(v.To) <= l.nodeCount && v.From > 0 && int(v.From) <= l.nodeCount
}

func drawMessage(b *builder, m *app.Model, l layout, v *view.Message, side labelSide, labelled bool, state string) {
	b.messages = append(b.messages, v)
	s := messageState{
		from: v.From, to: v.To, term: v.Term, kind: messageShape(v), raw: v.Raw, label: v.Label, entries: v.Entries, labelled: labelled,
		response: v.Response, reject: v.Reject, held: v.Held, selected: m.Panels.Selection.Message == v.ID && state == "",
		state: state, side: side, faint: m.Lessons.Playback().Unimportant(v.ID), small: l.radius < smallTypeRadius, highlighted: slices.Contains(l.highlightedTopics, v.Type),
	}
	key := "msg." + v.Name
	addAnimatedGroup(b, key, s, []Attr{{"transform", translate(l.messagePosition(m, v, m.Session.Clock))}}, func() {
		words := fmt.Sprintf("message from %v to %v: %s", s.from, s.to, s.label) + when(s.held, ", held")
		pairs := []string{"class", "message " + s.kind + " " + termClass(s.term) + when(s.response, " response") + when(s.reject, " reject") +
			when(s.selected, " selected") + when(s.held, " held") + when(s.faint, " faint") + when(s.highlighted, " named") + when(state != "", " "+state)}
		if state == "" {
			pairs = append(pairs, "role", "button", "tabindex", "0", "aria-pressed", strconv.FormatBool(s.selected),
				"aria-label", words, "data-act", string(action.SelectMessage), "data-arg", v.Name, "data-testid", "message")
		}
		b.add(RootMessages, key, "svg:g", pairs...)
		b.text(key, key+".title", "svg:title", words+"\n"+s.raw)
		b.add(key, key+".hit", "svg:circle", "r", "16", "class", "hit")
		drawMessageShape(b, key, s)
		at := labelOffsets[s.side] // The class quiet hides a label until its message is hovered or focused.
		b.text(key, key+".label", "svg:text", s.label, "x", formatCoord(at.x), "y", formatCoord(at.y), "text-anchor", at.anchor, "class", "label"+when(!labelled, " quiet"))
	})
}

// drawMessageShape draws the shape of a message: a box for entries, a diamond for a vote, a box
// in a box for a snapshot, and a dot for the rest.
func drawMessageShape(b *builder, key string, s messageState) {
	k := 1.0 // the scale; an SVG transform would cost time in every picture, and some viewers ignore it
	if s.small {
		k = 0.75
	}
	box := func(name, class string, wide, high, round float64) {
		b.add(key, key+name, "svg:rect", "x", formatCoord(-wide/2*k), "y", formatCoord(-high/2*k), "width", formatCoord(wide*k), "height", formatCoord(high*k), "rx", formatCoord(round*k), "class", class)
	}
	switch s.kind {
	case "append":
		box(".box", "outer", 24, 16, 4)
		b.add(key, key+".entries", "svg:path", "d", entriesPath(s.entries, k), "class", "inner")
	case "snapshot":
		box(".box", "outer", 28, 20, 3)
		box(".inside", "inner", 16, 10, 1)
	case "ballot":
		r := formatCoord(10 * k)
		b.add(key, key+".box", "svg:polygon", "points", "0,-"+r+" "+r+",0 0,"+r+" -"+r+",0", "class", "outer")
	default:
		b.add(key, key+".dot", "svg:circle", "r", formatCoord(6*k), "class", "outer")
	}
}

// entriesPath returns a bar for each entry, up to three, as a single path: there are
// many messages, and each shape costs time in every picture.
func entriesPath(entries int, k float64) string {
	path := ""
	for i := range min(max(entries, 1), 3) {
		path += "M" + formatCoord(float64(6*i-8)*k) + "," + formatCoord(-4*k) + "h" + formatCoord(4.5*k) + "v" + formatCoord(8*k) + "h" + formatCoord(-4.5*k) + "z"
	}
	return path
}

// flightProgress returns the fraction of its way that a message has travelled at a time, from 0 to 1.
func flightProgress(v *view.Message, at core.Time) float64 {
	if v.Due <= v.Sent {
		return 1
	}
	return min(max(float64(at-v.Sent)/float64(v.Due-v.Sent), 0), 1)
}

// messageShape returns the class of a message's shape. Kinds of messages differ in shape, not only in colour.
func messageShape(v *view.Message) string {
	switch v.Type {
	case "MsgApp", "MsgAppResp", "MsgProp":
		return "append"
	case "MsgSnap":
		return "snapshot"
	case "MsgVote", "MsgVoteResp", "MsgPreVote", "MsgPreVoteResp", "MsgTimeoutNow":
		return "ballot"
	}
	return "beat"
}
