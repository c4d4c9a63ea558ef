package draw

import (
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/picture/card"
	"glassraft/wasm/ui"
)

// presentedStop returns the stop that the playback of a presentation has reached, or false.
func presentedStop(m *app.Model) (card.Stop, bool) {
	stops, current := m.Cards.Stops()
	if !m.Appearance.Presenting || !m.Lessons.Playback().Active() || current < 0 {
		return card.Stop{}, false
	}
	return stops[current], true
}

// drawPresentedStop says in a large font what has just happened, because the list of stops is too small to read from
// the back of a room.
func drawPresentedStop(b *ui.Builder, m *app.Model, parent string, stop card.Stop) {
	text := say.Sentences(ui.WithFullStop(stop.Label), stop.Cause)
	b.Text(parent, "lesson.stop", "p", text, "data-names", ui.NamesIn(m, text), "data-testid", "lesson-stop")
}

// stopTiming returns a sentence with the times that explain the current stop, if it is about a timeout or a lease. It
// returns "" otherwise, and during a playback.
func stopTiming(b *ui.Builder, m *app.Model) say.Text {
	stops, current := m.Cards.Stops()
	// During a question, the times might give the answer away.
	if current < 0 || m.Lessons.Playback().Active() || b.Look.IsAsking {
		return ""
	}
	return stops[current].Timing()
}
