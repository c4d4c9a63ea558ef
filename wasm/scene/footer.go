package scene

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
)

// drawToolbar draws the buttons of the footer and the speed. The buttons for the first and the last event stand at the ends
// of the strip.
func drawToolbar(b *builder, m *app.Model) {
	for _, a := range m.Dispatcher.All() {
		switch {
		case a.ID == action.First:
			b.drawToolButton(RootStripFirst, m, a)
		case a.ID == action.Last:
			b.drawToolButton(RootStripLast, m, a)
		case a.ID == action.TimelineLanes:
			b.drawToolButton(RootLanesButton, m, a)
		case a.Where == action.WhereToolbar:
			b.drawToolButton(RootToolbar, m, a)
		}
	}
	b.drawSelect(RootToolbar, action.SetSpeed, "Speed", session.SpeedOptions(), fmt.Sprint(m.Session.Speed))
}

// drawClock draws the simulated time, or the mode's own.
func drawClock(b *builder, m *app.Model) {
	type stamp struct {
		at, unit string
		fast     bool
	}
	s := stamp{formatCoord(float64(m.Session.Clock) / float64(core.Millisecond)), " ms", m.Session.FastForwarding()}
	if own := b.Look.Timeline.Clock; own != nil {
		s.at, s.unit = own(), ""
	}
	b.addGroup("clock.time", s, func() {
		b.add(RootClock, "clock.time", "span", "class", "time"+when(s.fast, " hastens"), "title", when(s.fast, "Only heartbeats are happening, so we're playing at six times the speed"))
		b.text("clock.time", "clock.ms", "b", s.at, "data-testid", "time")
		b.text("clock.time", "clock.unit", "span", s.unit)
		b.text("clock.time", "clock.hastens", "span", " ×6", "class", "haste", "aria-hidden", when(!s.fast, "true"))
	})
}

// drawEventCounter draws the position in the run: "event 3 of 12".
func drawEventCounter(b *builder, m *app.Model) {
	place := [2]int{m.Session.Frame.Event, m.Session.Total()}
	b.addGroup("clock.event", place, func() {
		b.text(RootClock, "clock.event", "span", say.Fill("event {event} of {total}", place[0], place[1]), "data-testid", "event")
	})
}
