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
		rooms := labelRooms(stops, current)
		for i, stop := range stops {
			index := strconv.Itoa(i)
			item := b.Add(list, "stops."+index, "li", "data-room", ui.When(i != current, strconv.Itoa(rooms[i])))
			button := b.Add(item, item+".button", "button", "type", "button", "class", "stop "+ui.TermClass(stop.Term),
				"aria-label", stop.Label, "title", stop.Label, "aria-current", ui.When(i == current, "step"),
				"data-act", string(action.GoToStop), "data-arg", index, "data-testid", "stop")
			b.Text(button, button+".label", "span", stop.Label)
		}
	})
}

// labelRooms returns, for each stop, the width in em that the strip needs to show its label. The current stop's label comes first,
// then that of the stop with the step's card, and then the others from the newest to the oldest.
func labelRooms(stops []card.Stop, current int) []int {
	rooms, width := make([]int, len(stops)), float64(len(stops))*stopWidth
	add := func(i int, weight float64) {
		if i >= 0 && rooms[i] == 0 {
			width += stage.TextWidth(say.Shown(stops[i].Label), weight)
			rooms[i] = min(int(math.Ceil(width/roomStep))*roomStep, roomMax)
		}
	}
	add(current, 1)
	add(slices.IndexFunc(stops, card.Stop.HasChosenCard), stage.RegularWidth)
	for i := range slices.Backward(stops) {
		add(i, stage.RegularWidth)
	}
	return rooms
}
