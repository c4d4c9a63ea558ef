package session_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// An index is committed in the first event after which some node's commit index reaches
// it. The current place does not matter.
func TestCommittedAtIsTheFirstFrameWithTheCommit(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Do("add-clients 2"))
	highest := func(f *view.Frame) core.Index {
		var commit core.Index
		for i := range f.Nodes {
			commit = max(commit, f.Nodes[i].Commit)
		}
		return commit
	}
	first := map[core.Index]int{}
	times := map[core.Index]core.Time{}
	var top core.Index
	for range 400 {
		pagetest.Press(t, m, action.NextEvent)
		for commit := highest(m.Session.Frame); top < commit; {
			top++
			first[top], times[top] = m.Session.Frame.Event, m.Session.Frame.Now
		}
	}
	require.Greater(t, top, core.Index(5))
	check := func() {
		for index, event := range first {
			at, when, ok := m.Session.Checks().CommittedAt(index)
			require.Equal(t, event <= m.Session.Frame.Event, ok)
			if ok {
				require.Equal(t, event, at)
				require.Equal(t, times[index], when)
			}
		}
		_, _, ok := m.Session.Checks().CommittedAt(top + 1)
		require.False(t, ok)
	}
	check()
	require.NoError(t, m.Update(app.Scrub{Index: 200}))
	check()
	require.NoError(t, m.Update(app.Scrub{Index: 1}))
	check()
}

// The inspector shows the answer to a request only from the event in which it was answered.
func TestAnswerOfAnEntry(t *testing.T) {
	t.Parallel()
	m, leader := pagetest.Led(t, 3)
	require.NoError(t, m.Do("propose "+leader.Name[1:]+" set x 5"))
	index := leader.Log.Last().Index + 1
	a, ok := m.Session.Checks().Answer(index)
	require.True(t, ok)
	require.Equal(t, core.Pending, a.Outcome)
	pagetest.Until(t, m, func(*view.Frame) bool { a, _ := m.Session.Checks().Answer(index); return a.Outcome == core.Answered })
	a, _ = m.Session.Checks().Answer(index)
	require.Equal(t, m.Session.Frame.Event, a.Event)
	require.Equal(t, leader.ID, a.Handle.Node)
	require.Zero(t, a.Client)
	pagetest.Press(t, m, action.PreviousEvent)
	a, _ = m.Session.Checks().Answer(index)
	require.Equal(t, core.Pending, a.Outcome, "at this event the answer is not known yet")
	_, ok = m.Session.Checks().Answer(index - 1)
	require.False(t, ok, "a new leader's empty entry has no request")
}
