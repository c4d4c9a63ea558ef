package app_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
)

// While the run plays, the timeline scrolls with the cursor, which stays visible.
func TestTimelineFollowsWhileItPlays(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	m.Session.Speed = 5
	press(t, m, action.Play)
	moved := false
	for range 400 {
		animate(t, m, pictureMs)
		part := (m.Timeline.Cursor() - m.Timeline.Start) / m.Timeline.VisibleSpan()
		require.GreaterOrEqual(t, part, 0.0)
		require.LessOrEqual(t, part, 0.87)
		moved = moved || m.Timeline.Start > 0
	}
	require.True(t, moved)
}

// The timeline can also show a moment between two events. Before the first event there is nothing to show.
func TestScrubbingBetweenEvents(t *testing.T) {
	t.Parallel()
	m, _ := led(t, 3)
	require.NoError(t, m.Do("run for 100ms"))
	between := 0
	for part := 0.0; part <= 1; part += 0.01 {
		at := core.Time(m.Timeline.Start + part*m.Timeline.VisibleSpan())
		require.NoError(t, m.Update(app.ScrubAt{Fraction: part}))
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

// The timeline draws a limited number of events, however much of the run is visible.
func TestTimelineDrawsABoundedPart(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	require.NoError(t, m.Do("run for 20s"))
	require.Greater(t, m.Session.Total(), 4_000)
	press(t, m, action.TimelineShowAll)
	most := len(m.Timeline.Pieces())
	require.LessOrEqual(t, most, 62)
	require.Greater(t, most, 30)
}

// After going back to a moment between two events, an action happens at that moment.
func TestActingBetweenEventsKeepsTheMoment(t *testing.T) {
	t.Parallel()
	m, _ := led(t, 3)
	require.NoError(t, m.Do("run for 100ms"))
	m.Appearance.ReducedMotion = false
	for part := 0.0; m.Session.Clock <= m.Session.Frame.Now; part += 0.01 {
		require.Less(t, part, 1.0)
		require.NoError(t, m.Update(app.ScrubAt{Fraction: part}))
	}
	at := m.Session.Clock
	press(t, m, action.PowerCut)
	require.Equal(t, at, m.Session.Clock)
	require.False(t, m.Moving())
}
