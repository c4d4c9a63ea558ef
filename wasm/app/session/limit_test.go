package session_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/history"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
)

// nearlyFullRun returns a page whose run has played under load until it paused by itself, and the run's budget.
func nearlyFullRun(t *testing.T) (*app.Model, int64) {
	t.Helper()
	m := pagetest.Scripted(t, "config inflight=7 latency-max-us=25000\n"+pagetest.Three+"campaign 1\nstabilize\nadd-clients 4 timeout-us=700000\nrun for 1s\n")
	budget := 3 * m.Session.History().Size()
	m.Session.History().SetBudget(budget)
	require.NoError(t, playUntilPaused(t, m))
	return m, budget
}

func playUntilPaused(t *testing.T, m *app.Model) (err error) {
	t.Helper()
	m.Session.Play()
	for frames := 0; m.Session.IsPlaying() && err == nil; frames++ {
		require.Less(t, frames, 5000, "the run doesn't pause")
		err = m.Update(app.Animate{ElapsedMs: 100})
	}
	return err
}

func TestFreePlayPausesOnceBeforeItsLimit(t *testing.T) {
	t.Parallel()
	m, budget := nearlyFullRun(t)
	h := m.Session.History()
	require.InDelta(t, 0.9, float64(h.Size())/float64(budget), 0.01)
	require.Contains(t, m.Session.Situation().Headline, "nearly")

	require.ErrorIs(t, playUntilPaused(t, m), history.ErrFull, "it pauses only once")
	require.Contains(t, m.Session.Situation().Headline, "too large")
	for _, event := range []int{m.Session.Total(), m.Session.Total() / 2} {
		pagetest.Send(t, m, app.Scrub{Index: event})
		moves := m.Session.Situation().Moves
		require.Len(t, moves, 1, "every new event would be refused")
		require.Equal(t, action.NewWithClients, moves[0].Action)
	}

	h.SetBudget(2 * budget) // as if memory had become free
	pagetest.Act(t, m, action.Crash, "2")
	require.NotContains(t, scenetest.Words(m, "headline."), "too large")
}

func TestARunNearItsLimitOffersTheSameClusterAgain(t *testing.T) {
	t.Parallel()
	m, _ := nearlyFullRun(t)
	require.Contains(t, scenetest.Words(m, "headline."), "nearly")
	old := m.Session.History().Cluster()
	pagetest.Act(t, m, action.Suggestion, "0")
	c := m.Session.History().Cluster()
	require.Less(t, c.Events(), 100)
	require.Equal(t, old.Config(), c.Config())
	require.Len(t, c.Nodes(), 3)
	require.Len(t, c.Clients(), 4)
	require.Equal(t, old.Clients()[0].Options(), c.Clients()[3].Options())
	require.NotContains(t, scenetest.Words(m, "headline."), "nearly")
}
