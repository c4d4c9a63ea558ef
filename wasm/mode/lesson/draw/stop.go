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

// drawPresentedStop says in large type what has just happened, because the back row can't read the stops.
func drawPresentedStop(b *ui.Builder, m *app.Model, parent string, stop card.Stop) {
	text := say.Sentences(ui.WithFullStop(stop.Label), stop.Cause)
	b.Text(parent, "lesson.stop", "p", text, "data-names", ui.NamesIn(m, text), "data-testid", "lesson-stop")
}

// stopTiming returns the milliseconds that decided the stop at which the picture rests, or "".
func stopTiming(b *ui.Builder, m *app.Model) say.Text {
	stops, current := m.Cards.Stops()
	if current < 0 || m.Lessons.Playback().Active() || b.Look.IsAsking { // During a question, they might give the answer away.
		return ""
	}
	return stops[current].Timing()
}
