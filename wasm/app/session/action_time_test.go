package session_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

const pauseTime = 90 * core.Millisecond

// pausedBetweenEvents returns a new cluster that has played until pauseTime, which is before its first timeout.
func pausedBetweenEvents(t *testing.T) *app.Model {
	m := pagetest.ByEvents(pagetest.Page(t, 3))
	m.Session.Play()
	for m.Session.Clock < pauseTime {
		pagetest.Animate(t, m, 100)
	}
	m.Session.Pause()
	require.Equal(t, pauseTime, m.Session.Clock)
	require.Zero(t, m.Session.Frame.Now)
	return m
}

func TestAnActionHappensAtTheTimeOnTheClock(t *testing.T) {
	t.Parallel()
	for name, act := range map[string]app.Act{
		"a button":             {ID: action.Campaign},
		"a choice in the list": {ID: action.ChooseEvent, Arg: "crash 3"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := pausedBetweenEvents(t)
			pagetest.Act(t, m, action.SelectNode, "3")
			pagetest.Send(t, m, act)
			require.Equal(t, pauseTime, m.Session.Frame.Now)
			require.Equal(t, pauseTime, m.Session.Clock)
			require.Contains(t, m.Session.Script(), core.Wait{Until: pauseTime}.String())
		})
	}
}

func TestATimerThatAnActionResetsStartsAtTheClock(t *testing.T) {
	t.Parallel()
	m := pausedBetweenEvents(t)
	require.NoError(t, m.Session.Execute(script.Do{Event: core.Crash{Node: 1}}))
	require.NoError(t, m.Session.Execute(script.Do{Event: core.Campaign{Node: 3}}))
	timer := m.Session.Frame.Nodes[2].Timer
	require.Equal(t, pauseTime, timer.Due-timer.Total)
}

func TestTheWaitFiresNoTimer(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Do("set-randomized-election-timeout 1 timeout=150"))
	m.Session.SetPlaybackClock(400 * core.Millisecond)
	require.NoError(t, m.Session.Execute(script.Do{Event: core.Crash{Node: 3}}))
	require.Equal(t, 150*core.Millisecond, m.Session.Clock)
	require.Equal(t, 150*core.Millisecond, m.Session.Frame.Nodes[0].Timer.Due)
}

func TestOnlyTheUsersEventsWaitForTheClock(t *testing.T) {
	t.Parallel()
	m := pausedBetweenEvents(t)
	require.NoError(t, m.Session.Execute(script.ShowStates{}))
	require.Equal(t, 1, m.Session.Total(), "a command that only prints")
	require.Equal(t, pauseTime, m.Session.Clock)

	require.Error(t, m.Atomically(func() error { return m.Session.Execute(script.Do{Event: core.Restart{Node: 1}}) }))
	require.Equal(t, 1, m.Session.Total(), "a refused action")

	require.NoError(t, m.Do("campaign 3"))
	require.Equal(t, 2, m.Session.Total(), "the API")
	require.Zero(t, m.Session.Frame.Now)
}

func TestTheListLeadsBackToAnActionAfterAWait(t *testing.T) {
	t.Parallel()
	m := pausedBetweenEvents(t)
	require.NoError(t, m.Session.Execute(script.Do{Event: core.Campaign{Node: 3}}))
	campaign := m.Session.History().At()

	m.Appearance.ReducedMotion = false
	pagetest.Press(t, m, action.Back)
	require.NoError(t, m.Session.Execute(script.Do{Event: core.Crash{Node: 1}}))
	require.Zero(t, m.Session.Clock, "a clock that glides back is not waited for")

	pagetest.Press(t, m, action.Back)
	pagetest.Act(t, m, action.ChooseEvent, "campaign 3")
	require.Equal(t, campaign, m.Session.History().At())
}
