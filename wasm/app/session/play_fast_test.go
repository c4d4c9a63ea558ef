package session_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
)

const fiveWithLeader = "add-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nstabilize\n"

// playAt plays the run at a speed, in virtual milliseconds per real second.
func playAt(m *app.Model, speed int) *session.Model {
	m.Session.Speed = slices.Index(session.Speeds, speed)
	m.Session.Play()
	return &m.Session
}

// animateOneSecond plays a second of the run in a single animation frame.
func animateOneSecond(m *app.Model) error {
	playAt(m, 10_000)
	return m.Update(app.Animate{ElapsedMs: 100})
}

// movesCounter is a mode that counts the events that it is told about.
type movesCounter struct {
	session.FreePlay
	history *history.History
	seen    map[history.EventID]bool
}

func (c *movesCounter) Moved() { c.seen[c.history.At()] = true }

func TestRealTimeKeepsUpWithManyClients(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, fiveWithLeader+"add-clients 20\n")
	s := playAt(m, 1000)
	began := s.Clock
	for range 30 {
		pagetest.Animate(t, m, 16)
	}
	require.Equal(t, 30*16*core.Millisecond, s.Clock-began)
}

func TestAFastRunShowsOneFrameButTellsTheModeOfEachEvent(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, fiveWithLeader)
	s, shown := &m.Session, m.Session.Frame
	mode := &movesCounter{history: s.History(), seen: map[history.EventID]bool{}}
	s.SetMode(mode)
	require.NoError(t, animateOneSecond(m))
	require.Greater(t, s.Frame.Event, shown.Event+100)
	require.Len(t, mode.seen, s.Frame.Event-shown.Event)
	require.Same(t, shown, s.Before, "no other frame was captured")
}

// With a budget of one event, every frame is captured. So that run is the reference for one that skips frames.
func TestSkippingFramesChangesNothingOnScreen(t *testing.T) {
	t.Parallel()
	const script = fiveWithLeader + "add-clients 2 operations=30\nhostility rough for=10s seed=4\n"
	fast, slow := pagetest.Scripted(t, script), pagetest.Scripted(t, script)
	for events := 2; events < 40; events++ {
		got, want := playAt(fast, 10_000), playAt(slow, 10_000)
		pagetest.Send(t, fast, app.Animate{ElapsedMs: 100, Late: pagetest.LateAfter(events)})
		for want.Frame.Event < got.Frame.Event {
			pagetest.Send(t, slow, app.Animate{ElapsedMs: 100, Late: pagetest.LateAfter(1)})
		}
		requireSameScreen := func() {
			require.Equal(t, slow.TraceHash(), fast.TraceHash())
			require.Equal(t, want.Clock, got.Clock)
			require.Equal(t, want.ExplainedEvent, got.ExplainedEvent)
			require.Equal(t, want.Explanation, got.Explanation)
		}
		requireSameScreen()
		got.Pause()
		want.Pause()
		requireSameScreen()
		require.Equal(t, want.Before.Event, got.Before.Event)
		require.Equal(t, view.Diff(want.Before, want.Frame), view.Diff(got.Before, got.Frame))
	}
}

func TestAFastRunShowsItsFirstViolation(t *testing.T) {
	t.Parallel()
	m := forgetful(t, "propose 1 set x 1")
	require.NoError(t, animateOneSecond(m))
	violations := m.Session.Checks().Violations()
	require.NotEmpty(t, violations)
	require.Equal(t, violations[0].Event, m.Session.Frame.Event)
}

func TestAFastRunPausesWhereItBeginsToGoInCircles(t *testing.T) {
	t.Parallel()
	const script = fiveWithLeader + "crash 1\ncrash 2\ncrash 3\n"
	pausesAt := func(eventsPerFrame int) int {
		m := pagetest.Scripted(t, script)
		s := playAt(m, slices.Max(session.Speeds))
		for s.IsPlaying() {
			require.Less(t, s.Frame.Event, pagetest.StepsMax)
			pagetest.Send(t, m, app.Animate{ElapsedMs: 1, Late: pagetest.LateAfter(eventsPerFrame)})
		}
		return s.Frame.Event
	}
	require.Equal(t, pausesAt(1), pausesAt(1000))
}

func TestARunPlaysUntilItIsFull(t *testing.T) {
	t.Parallel()
	for _, speed := range []int{100, 10_000} {
		m := pagetest.Scripted(t, fiveWithLeader+"add-clients 5\n")
		s, h := playAt(m, speed), m.Session.History()
		h.SetBudget(h.Size() + 50_000)
		if speed == 100 { // At the higher speed, one frame passes both the warning and the limit.
			require.NoError(t, playUntilPaused(t, m))
		}
		err := playUntilPaused(t, m)
		require.ErrorIs(t, err, history.ErrFull)
		require.NotEmpty(t, h.WhyFull(), "no event was rolled back")
		require.Equal(t, []int{h.Len() - 1, h.Len()}, []int{s.Before.Event, s.Frame.Event})
	}
}

func TestRealTimeMakesUpForAShortStall(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, fiveWithLeader)
	s := playAt(m, 1000)
	began := s.Clock
	pagetest.Animate(t, m, 200)
	require.Equal(t, 200*core.Millisecond, s.Clock-began)
	pagetest.Animate(t, m, 60_000)
	require.Less(t, s.Clock-began, 1000*core.Millisecond, "a tab that was hidden doesn't catch up")
}
