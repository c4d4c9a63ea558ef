package timeline_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/internal/apptest"
	"glassraft/wasm/app/timeline"
)

// played returns the timeline of a run of two seconds.
func played(t *testing.T) (*apptest.Page, *timeline.Model) {
	page := apptest.New(t)
	page.Run(t, "run for 2s")
	m := timeline.New(page.Session, page.Dialogs, page.Notices)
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
