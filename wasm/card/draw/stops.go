package draw

import (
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
	b.AddGroup("stops.list", [3]any{&stops[0], len(stops), current}, func() {
		list := b.Add(ui.RootStops, "stops.list", "ol")
		rooms, causeRoom := labelRooms(stops, current)
		for i, stop := range stops {
			index := strconv.Itoa(i)
			item := b.Add(list, "stops."+index, "li", "data-room", ui.When(i != current, strconv.Itoa(rooms[i])))
			name := ui.Dotted(stop.Label, stop.Cause)
			button := b.Add(item, item+".button", "button", "type", "button", "class", "stop "+ui.TermClass(stop.Term),
				"aria-label", name, "title", name, "aria-current", ui.When(i == current, "step"),
				"data-act", string(action.GoToStop), "data-arg", index, "data-testid", "stop")
			words := b.Add(button, button+".words", "span")
			b.Text(words, button+".label", "span", ui.Spaced(stop.Label))
			if i == current && stop.Cause != "" {
				cause := b.Add(words, button+".cause", "small", "data-room", strconv.Itoa(causeRoom))
				b.Text(cause, cause+".text", "span", stop.Cause)
			}
		}
	})
}

// labelRooms returns, for each stop, the width in em that the strip needs to show its label, and the width that it needs for the
// current stop's cause. The current stop comes first, then the one with the step's card, and then the others from the newest to the oldest.
func labelRooms(stops []card.Stop, current int) (rooms []int, causeRoom int) {
	rooms = make([]int, len(stops))
	width := float64(len(stops)) * stopWidth
	room := func() int { return min(int(math.Ceil(width/roomStep))*roomStep, roomMax) }
	if current >= 0 {
		stop := stops[current]
		width += max(stage.TextWidth(say.Shown(stop.Label), 1), stage.TextWidth(say.Shown(stop.Cause), stage.RegularWidth))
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
