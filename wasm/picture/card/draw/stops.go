package draw

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/picture/card"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/ui"
)

// These sizes are in em, and must match stops.css.
const (
	stopWidth   = 3.6 // the width of a stop without its label
	causeIndent = 0.5
	roomStep    = 5 // the difference between consecutive values of data-room; see labelRooms
	roomMax     = 100
)

// Stops draws the stops of the step or the move.
func Stops(b *ui.Builder, m *app.Model) {
	stops, current := m.Cards.Stops()
	if len(stops) == 0 {
		return
	}
	var cause say.Text
	isSaidInLargeType := m.Appearance.Presenting && m.Session.Mode().PlayingBack()
	// While the lesson asks a question, the cause might give the answer away.
	if current >= 0 && !isSaidInLargeType && !b.Look.IsAsking {
		// If the lesson's text already explains the stop, add only the timing.
		cause = ui.Either(b.Look.IsAtText, stops[current].Timing(), stops[current].Cause)
	}
	if strings.Contains(b.Look.LessonText, say.Shown(cause)) {
		cause = ""
	}
	isLabelSaid := current >= 0 && isSaid(b, stops[current].Label)
	if isLabelSaid && cause == "" && len(stops) == 1 {
		return
	}
	isSpoken := m.Lessons.IsUnderWay() && !isSaidInLargeType && !isLabelSaid
	b.AddGroup("stops.list", [7]any{&stops[0], len(stops), current, cause, isLabelSaid, b.Look.Branch, isSpoken}, func() {
		list := b.Add(ui.RootStops, "stops.list", "ol", "data-branch", b.Look.Branch)
		rooms, causeRoom := labelRooms(stops, current, cause, b.Look.Branch != "")
		for i, stop := range stops {
			index := strconv.Itoa(i)
			item := b.Add(list, "stops."+index, "li", "data-room", ui.When(i != current, strconv.Itoa(rooms[i])))
			name := ui.Dotted(stop.Label, ui.Either(i == current, cause, stop.Cause))
			if i == current && isLabelSaid {
				stop.Label, name = "Now", ui.Dotted("Now", name)
			}
			button := b.Add(item, item+".button", "button", "type", "button", "class", "stop "+ui.TermClass(stop.Term),
				"aria-label", name, "title", name, "aria-current", ui.When(i == current, "step"),
				"data-act", string(action.GoToStop), "data-arg", index, "data-testid", "stop")
			words := b.Add(button, button+".words", "span")
			b.Text(words, button+".label", "span", ui.Spaced(stop.Label), "data-speak", ui.When(isSpoken && i == current, "headline"))
			if i == current && cause != "" {
				line := b.Add(words, button+".cause", "small", "data-room", strconv.Itoa(causeRoom))
				b.Text(line, line+".text", "span", cause)
			}
		}
	})
}

// isSaid reports whether the lesson's text begins with a headline, as it does in a lesson drafted from a run.
func isSaid(b *ui.Builder, headline say.Text) bool {
	return b.Look.LessonText != "" && strings.HasPrefix(b.Look.LessonText, say.Shown(ui.WithFullStop(headline)))
}

// labelRooms returns the data-room of each stop's label, and of the current stop's cause. A data-room is a width in em;
// stops.css hides the text if the list is narrower than that. The current stop gets space first, then the stop of the
// asked card, then faults and repairs, and then the others. Among equals, the newest comes first.
func labelRooms(stops []card.Stop, current int, cause say.Text, hasLetter bool) (rooms []int, causeRoom int) {
	rooms = make([]int, len(stops))
	width := float64(len(stops)) * stopWidth
	if hasLetter {
		width += stopWidth
	}
	if current >= 0 {
		width += stage.TextWidth(say.Shown(stops[current].Label), 1)
		rooms[current] = roomFor(width)
		causeRoom = roomFor(max(width, stage.TextWidth(say.Shown(cause), stage.RegularWidth)+causeIndent))
	}
	add := func(i int) {
		if i >= 0 && rooms[i] == 0 {
			width += stage.TextWidth(say.Shown(stops[i].Label), stage.RegularWidth)
			rooms[i] = roomFor(width)
		}
	}
	add(slices.IndexFunc(stops, func(s card.Stop) bool { return s.IsChosen }))
	for i, stop := range slices.Backward(stops) {
		if stop.IsAction() {
			add(i)
		}
	}
	for i := range slices.Backward(stops) {
		add(i)
	}
	return rooms, causeRoom
}

// roomFor rounds a width up to a value of data-room that stops.css knows.
func roomFor(width float64) int { return min(int(math.Ceil(width/roomStep))*roomStep, roomMax) }
