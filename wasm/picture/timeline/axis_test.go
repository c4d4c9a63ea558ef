package timeline_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// If most of a run happened at the same time, its events are spaced evenly; otherwise
// they are placed by time.
func TestTheAxisFollowsTheRun(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.False(t, m.Timeline.ByEvent, "there is one event")
	require.NoError(t, m.Do("campaign 1"))
	require.NoError(t, m.Do("process-ready 1"))
	require.True(t, m.Timeline.ByEvent)
	require.Less(t, m.Timeline.Position(1), m.Timeline.Position(2))
	require.NoError(t, m.Do("tick 2"))
	require.False(t, m.Timeline.ByEvent)
	pagetest.Click(t, m, action.Back, "")
	require.False(t, m.Timeline.ByEvent, "later events count, too")
	pagetest.Click(t, m, action.GoToEvent, "2")
	require.NoError(t, m.Do("crash 3"))
	require.True(t, m.Timeline.ByEvent, "no time passes on the new branch")
	for range 9 {
		require.NoError(t, m.Do("crash 1"))
		require.NoError(t, m.Do("restart 1"))
	}
	for at := m.Session.Total(); m.Session.Total() < 2*at; {
		require.True(t, m.Timeline.ByEvent, "most events are at the same time")
		require.NoError(t, m.Do("tick 2"))
	}
	require.False(t, m.Timeline.ByEvent, "only half of the events are at the same time")
}

// Lessons in which no time passes have their events spaced out.
func TestLessonsWithoutTimeHaveATimeline(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"log-repair", "who-may-lead", "leader-completeness", "vote-not-on-disk", "wiped-and-asked"} {
		m := pagetest.StartedWith(t, "", "lesson."+name+".99")
		require.Greater(t, m.Timeline.Position(m.Session.Total()), m.Timeline.Position(1)+12, name)
	}
}

func TestEvenSpacingLastsForOneRun(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	m.Timeline.SpaceEvenly()
	require.NoError(t, m.Do("run for 1s"))
	require.True(t, m.Timeline.ByEvent)
	pagetest.NewCluster(t, m, 3)
	require.False(t, m.Timeline.ByEvent)
}
