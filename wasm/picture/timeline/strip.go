package timeline

import "glassraft/core"

// The strip is the timeline in the footer. It always shows the whole branch.

// The strip's shortest spans, by time and by event, and the factor by which a span grows. Until the story begins, there
// is room for a first election.
const (
	spanTime        = float64(240 * core.Millisecond)
	stripSpanTime   = spanTime / 24
	stripSpanEvents = 32.0
	stripGrowth     = 1.125
)

// End returns the position on the axis up to which the branch is known: its last event, or the cursor beyond that.
func (m *Model) End() float64 { return max(m.end(), m.Cursor()) }

// StripSpan returns the length of the axis that the strip shows. It grows in steps, so that the strip stands still most
// of the time while the run plays.
func (m *Model) StripSpan() float64 {
	span := stripSpanTime
	switch {
	case m.ByEvent:
		span = stripSpanEvents
	case m.session.Story().Len() == 0:
		span = spanTime
	}
	for end := m.End(); span < end; {
		span *= stripGrowth
	}
	return span
}

// ScrubStrip goes to a point of the strip, given as a fraction of its width.
func (m *Model) ScrubStrip(fraction float64) error { return m.goTo(max(fraction, 0) * m.StripSpan()) }
