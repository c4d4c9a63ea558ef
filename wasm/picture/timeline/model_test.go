package timeline_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/apptest"
	"glassraft/wasm/picture/timeline"
)

// played returns the timeline of a run of two seconds.
func played(t *testing.T) (*apptest.Page, *timeline.Model) {
	page := apptest.New(t)
	page.Run(t, "run for 2s")
	m := timeline.New(page.Session, page.Dialogs)
	m.Reset()
	return page, &m
}

func TestTheTimelineFollowsTheCursor(t *testing.T) {
	t.Parallel()
	_, m := played(t)
	require.Greater(t, m.Cursor(), m.At(1))
	m.FollowCursor()
	require.Greater(t, m.Cursor(), m.At(0))
	require.Less(t, m.Cursor(), m.At(1))
}

func TestScrubbingStopsBetweenEvents(t *testing.T) {
	t.Parallel()
	page, m := played(t)
	m.ShowAll()
	page.Session.Play()
	require.NoError(t, m.Scrub(0.5))
	s := page.Session
	require.False(t, s.Playing)
	require.Equal(t, core.Time(m.At(0.5)), s.Clock)
	require.LessOrEqual(t, s.Frame.Now, s.Clock)
	require.Greater(t, m.Position(s.Frame.Event+1), m.At(0.5))
}

func TestZoomKeepsThePointUnderThePointer(t *testing.T) {
	t.Parallel()
	_, m := played(t)
	m.ShowAll()
	at, span := m.At(0.7), m.VisibleSpan()
	m.Zoom(0.7, 4)
	require.InDelta(t, at, m.At(0.7), 1)
	require.InDelta(t, span/4, m.VisibleSpan(), 1)
}

func TestAForkLeadsToTheEndOfItsBranch(t *testing.T) {
	t.Parallel()
	page, m := played(t)
	end := page.Session.Frame.Event
	require.NoError(t, page.Session.SeekIndex(1))
	page.Run(t, "crash 1")
	forks := m.Pieces()[0].Forks
	require.Len(t, forks, 1)
	require.Equal(t, end-1, forks[0].Events)
	require.NoError(t, page.Do(t, m.Actions(), action.GoToBranch, fmt.Sprint(int(forks[0].To))))
	require.Equal(t, end, page.Session.Frame.Event)
	require.ErrorIs(t, page.Do(t, m.Actions(), action.GoToBranch, "99999"), action.ErrGone)
}

func TestEachButtonChangesTheView(t *testing.T) {
	t.Parallel()
	page, m := played(t)
	m.Start, m.Span = 80_000, 40_000
	for _, row := range []struct {
		id   action.ID
		want window
	}{
		{action.TimelineZoomIn, window{90_000, 20_000, true}},
		{action.TimelineLater, window{100_000, 20_000, true}},
		{action.TimelineZoomOut, window{90_000, 40_000, true}},
		{action.TimelineEarlier, window{70_000, 40_000, true}},
		{action.TimelineAxis, window{float64(page.Session.Frame.Event) - 120*0.86, 120, false}},
	} {
		require.NoError(t, page.Do(t, m.Actions(), row.id, ""))
		require.InDelta(t, row.want.start, m.Start, 1e-6, row.id)
		require.Equal(t, row.want, window{row.want.start, m.VisibleSpan(), m.Pinned}, row.id)
	}
	for i, node := range []string{"2", "3", "3"} {
		require.NoError(t, page.Do(t, m.Actions(), action.TimelineNode, node))
		require.Equal(t, []core.NodeID{2, 3, 0}[i], m.Node)
		require.NoError(t, page.Do(t, m.Actions(), action.TimelineMilestones, ""))
		require.Equal(t, i != 1, m.MilestonesOnly)
	}
}

func TestGoingElsewherePausesAndClearsTheWay(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	page.Run(t, "crash 1", "crash 2")
	s, m := page.Session, timeline.New(page.Session, page.Dialogs)
	m.Reset()
	m.ToggleAxis()
	page.Dialogs.Open(dialog.Safety)
	require.NoError(t, page.Do(t, m.Actions(), action.GoToEvent, "2"))
	require.False(t, page.Dialogs.IsOpen())
	require.Equal(t, 2, s.Frame.Event)

	for _, id := range []string{"0", "4", "x"} {
		require.ErrorIs(t, page.Do(t, m.Actions(), action.GoToBranch, id), action.ErrGone)
	}
	require.NoError(t, page.Do(t, m.Actions(), action.GoToBranch, "3"))

	for range 2 { // to another event, and then to the same one
		s.Play()
		require.NoError(t, m.Scrub(0))
		require.Equal(t, 1, s.Frame.Event)
		require.False(t, s.Playing)
		require.True(t, m.Pinned)
	}
}

// logsMode has the trait of the logs' mode that matters to the timeline.
type logsMode struct{ session.FreePlay }

func (logsMode) Traits() session.Traits { return session.Traits{LongTimes: true} }

func TestOnlyTheTimeAxisOfLogsShowsEverything(t *testing.T) {
	t.Parallel()
	for _, mode := range []session.Mode{&session.FreePlay{}, &logsMode{}} {
		page, m := played(t)
		page.Session.SetMode(mode)
		for range 2 {
			require.NoError(t, page.Do(t, m.Actions(), action.TimelineAxis, ""))
			require.Equal(t, mode.Traits().LongTimes && !m.ByEvent, m.Span > m.Cursor())
		}
	}
}
