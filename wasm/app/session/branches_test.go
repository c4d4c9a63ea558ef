package session_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
)

func TestWhatWasDoneHereBeforeCanBeChosenAgain(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Do("crash 2"))
	require.NoError(t, m.Back(1))
	require.NoError(t, m.Do("campaign 1"))
	require.NoError(t, m.Back(1))
	choice := func(event string) session.Choice {
		i := slices.IndexFunc(m.Session.Choices(), func(c session.Choice) bool { return c.Event.String() == event })
		require.GreaterOrEqual(t, i, 0)
		return m.Session.Choices()[i]
	}
	require.Equal(t, session.GroupBefore, choice("campaign 1").Group, "the list has this event only because it was done before")
	require.True(t, choice("campaign 1").Auto, "it continues the current branch")
	require.True(t, choice("crash 2").Done)
	require.False(t, choice("crash 1").Done)
	require.False(t, choice("crash 2").Auto, "the other branch is the current one")
	require.NoError(t, m.Update(app.Act{ID: action.ChooseEvent, Arg: "crash 2"}))
	n, _ := m.Session.Frame.Node(2)
	require.False(t, n.Up)
	require.Equal(t, 2, m.Session.Total(), "the same branch, not a new one")
}

func TestTheMarkedChoiceIsWhatNextDoes(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Do("campaign 2"))
	require.NoError(t, m.Do("crash 1"))
	require.NoError(t, m.Seek(1))
	for range 20 {
		choice, ok := pagetest.MarkedChoice(m)
		require.True(t, ok)
		require.NoError(t, m.Forward(1))
		require.Equal(t, choice.Event.String(), pagetest.LastLine(m))
	}
}

func TestPausingShowsTheSentenceOfTheCurrentEvent(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	m.Session.Play()
	for range 400 {
		require.NoError(t, m.Update(app.Animate{ElapsedMs: 50}))
		if m.Session.ExplainedEvent != m.Session.Frame.Event {
			break
		}
	}
	require.NotEqual(t, m.Session.Frame.Event, m.Session.ExplainedEvent, "an important explanation stays while the run plays")
	m.Session.Pause()
	require.Equal(t, m.Session.Frame.Event, m.Session.ExplainedEvent)
	paused := m.Session.Explanation
	require.NoError(t, m.Back(1))
	require.NoError(t, m.Forward(1))
	require.Equal(t, paused, m.Session.Explanation)
}
