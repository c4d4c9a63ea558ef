package draw

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/card"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// These sizes are in em, and stops.css has them, too.
const (
	stopWidth = 3.6 // of a stop without its label
	roomStep  = 5   // between two values of data-room
	roomMax   = 100
)

// Stops draws the stops of the step or the move.
func Stops(b *ui.Builder, m *app.Model) {
	stops, current := m.Cards.Stops()
	if len(stops) == 0 {
		return
	}
	cause := causeOf(m, stops, current)
	b.AddGroup("stops.list", [5]any{&stops[0], len(stops), current, cause, b.Look.Branch}, func() {
		list := b.Add(ui.RootStops, "stops.list", "ol", "data-branch", b.Look.Branch)
		rooms, causeRoom := labelRooms(stops, current, cause, b.Look.Branch != "")
		for i, stop := range stops {
			index := strconv.Itoa(i)
			item := b.Add(list, "stops."+index, "li", "data-room", ui.When(i != current, strconv.Itoa(rooms[i])))
			name := ui.Dotted(stop.Label, ui.Either(i == current, cause, stop.Cause))
			button := b.Add(item, item+".button", "button", "type", "button", "class", "stop "+ui.TermClass(stop.Term),
				"aria-label", name, "title", name, "aria-current", ui.When(i == current, "step"),
				"data-act", string(action.GoToStop), "data-arg", index, "data-testid", "stop")
			words := b.Add(button, button+".words", "span")
			b.Text(words, button+".label", "span", ui.Spaced(stop.Label))
			if i == current && cause != "" {
				line := b.Add(words, button+".cause", "small", "class", ui.When(isLong(cause), "long"), "data-room", strconv.Itoa(causeRoom))
				b.Text(line, line+".text", "span", cause)
			}
		}
	})
}

// causeOf returns the reason for the current stop: the story's, or else the check that decided, unless the card shows it.
func causeOf(m *app.Model, stops []card.Stop, current int) say.Text {
	if current < 0 {
		return ""
	}
	d := m.Cards.Unexplained()
	if d == nil {
		return stops[current].Cause
	}
	c := d.Decider()
	r := describe(d, c)
	answer := cmp.Or(r.statement, r.note)
	if r.sign != "" {
		answer = say.Shown(r.left.text) + " " + r.sign + " " + say.Shown(r.right.text)
	}
	return ui.Labelled(d.Node.String(), say.Shown(r.question)+" "+say.Shown(answer))
}

// isLong reports whether a cause begins on its label's line, because it needs a part of both.
func isLong(cause say.Text) bool { return stage.TextWidth(say.Shown(cause), 1) > 45 }

// labelRooms returns, for each stop, the width in em that the strip needs to show its label, and the width that it needs for the
// current stop's cause. The current stop comes first, then the one with the step's card, and then the others from the newest to the oldest.
func labelRooms(stops []card.Stop, current int, cause say.Text, hasLetter bool) (rooms []int, causeRoom int) {
	rooms = make([]int, len(stops))
	width := float64(len(stops)) * stopWidth
	if hasLetter {
		width += stopWidth
	}
	room := func() int { return min(int(math.Ceil(width/roomStep))*roomStep, roomMax) }
	if current >= 0 {
		first, second := stage.TextWidth(say.Shown(stops[current].Label), 1), stage.TextWidth(say.Shown(cause), stage.RegularWidth)
		if isLong(cause) {
			second = (first+second)/2 + stopWidth
		}
		width += max(first, second)
		rooms[current], causeRoom = room(), room()
	}
	add := func(i int) {
		if i >= 0 && rooms[i] == 0 {
			width += stage.TextWidth(say.Shown(stops[i].Label), stage.RegularWidth)
			rooms[i] = room()
		}
	}
	add(slices.IndexFunc(stops, card.Stop.HasChosenCard))
	for i := range slices.Backward(stops) {
		add(i)
	}
	return rooms, causeRoom
}
