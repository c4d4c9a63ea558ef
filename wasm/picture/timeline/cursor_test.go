package timeline_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// The timeline can also show a moment between two events. Before the first event there is nothing to show.
func TestScrubbingBetweenEvents(t *testing.T) {
	t.Parallel()
	m, _ := pagetest.Led(t, 3)
	require.NoError(t, m.Do("run for 100ms"))
	between := 0
	for part := 0.0; part <= 1; part += 0.01 {
		at := core.Time(part * m.Timeline.Axis().Span)
		require.NoError(t, m.Update(app.ScrubStrip{Fraction: part}))
		require.Positive(t, m.Session.Frame.Event)
		require.GreaterOrEqual(t, m.Session.Clock, m.Session.Frame.Now)
		if m.Session.Frame.Event < m.Session.Total() && at >= m.Session.Frame.Now {
			require.Equal(t, at, m.Session.Clock)
			if m.Session.Clock > m.Session.Frame.Now {
				between++
			}
		}
	}
	require.Greater(t, between, 10)
}

// After going back to a moment between two events, an action happens at that moment.
func TestActingBetweenEventsKeepsTheMoment(t *testing.T) {
	t.Parallel()
	m, _ := pagetest.Led(t, 3)
	require.NoError(t, m.Do("run for 100ms"))
	m.Appearance.ReducedMotion = false
	for part := 0.0; m.Session.Clock <= m.Session.Frame.Now; part += 0.01 {
		require.Less(t, part, 1.0)
		require.NoError(t, m.Update(app.ScrubStrip{Fraction: part}))
	}
	at := m.Session.Clock
	pagetest.Press(t, m, action.PowerCut)
	require.Equal(t, at, m.Session.Clock)
	require.False(t, m.Moving())
}

// The strip shows the whole branch, and stands still while the user scrubs it.
func TestScrubbingTheStrip(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Do("run for 900ms"))
	span := m.Timeline.Axis().Span
	require.InDelta(t, 0.94, m.Timeline.End()/span, 0.06)
	for _, part := range []float64{0.5, 0.1, 0.8} {
		require.NoError(t, m.Update(app.ScrubStrip{Fraction: part}))
		require.Equal(t, core.Time(part*span), m.Session.Clock)
	}
	require.NoError(t, m.Update(app.ScrubStrip{Fraction: -1}))
	require.Equal(t, 1, m.Session.Frame.Event)
	require.NoError(t, m.Update(app.ScrubStrip{Fraction: 2}))
	require.Equal(t, m.Session.Total(), m.Session.Frame.Event)
	require.Equal(t, span, m.Timeline.Axis().Span)
}
