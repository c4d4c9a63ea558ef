package session_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
)

func stepOf(t require.TestingT, m *app.Model, id string) {
	require.NoError(t, m.Update(app.Act{ID: action.SetStepSize, Arg: id}))
	require.Equal(t, id, session.StepSizes[m.Session.Step].ID)
}

// With any step size, Back stops at the same places as Next did.
func TestStepsForwardAndBackAreInverse(t *testing.T) {
	t.Parallel()
	for _, size := range []string{"event", "message", "ready", "happening"} {
		t.Run(size, func(t *testing.T) {
			t.Parallel()
			suite.Check(t, func(t *rapid.T) {
				m := pagetest.RandomRun(t)
				total := m.Session.Total()
				stepOf(t, m, size)
				require.NoError(t, m.Seek(0))
				places := []int{0}
				for m.Session.Frame.Event < total {
					before := m.Session.Frame.Event
					if err := m.Update(app.Act{ID: action.Next}); err != nil { // there are no more events of this kind
						require.ErrorContains(t, err, "nothing of that kind")
						require.Equal(t, before, m.Session.Frame.Event)
						break
					}
					places = append(places, m.Session.Frame.Event)
				}
				if last := len(places) - 1; places[last] > total { // after the recorded events
					places = places[:last]
					require.NoError(t, m.Seek(places[last-1]))
				}
				for _, place := range slices.Backward(places[:len(places)-1]) {
					pagetest.Press(t, m, action.Back)
					require.Equal(t, place, m.Session.Frame.Event)
				}
				for _, place := range places[1:] {
					pagetest.Press(t, m, action.Next)
					require.Equal(t, place, m.Session.Frame.Event)
				}
			})
		})
	}
}

// A step of 10 ms forward leads to the first event that is at least 10 ms later, and a
// step back to the last that is at least 10 ms earlier. So Back and Next can differ by
// the events in between.
func TestStepsOfTime(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		m := pagetest.RandomRun(t)
		stepOf(t, m, "10ms")
		from := rapid.IntRange(0, m.Session.Total()).Draw(t, "from")
		require.NoError(t, m.Seek(from))
		began := m.Session.Frame.Now
		require.NoError(t, m.Update(app.Act{ID: action.Next}))
		if m.Session.Frame.Now < began+10*core.Millisecond {
			require.NotContains(t, pagetest.Enabled(m), action.Next, "nothing happens any more")
			return
		}
		reached, at := m.Session.Frame.Now, m.Session.Frame.Event
		pagetest.Press(t, m, action.Back)
		require.LessOrEqual(t, m.Session.Frame.Now, reached-10*core.Millisecond)
		back := m.Session.Frame.Now
		pagetest.Press(t, m, action.Next)
		require.LessOrEqual(t, m.Session.Frame.Event, at)
		require.GreaterOrEqual(t, m.Session.Frame.Now, back+10*core.Millisecond)
	})
}

func TestStepsStopAtWhatTheyAreNamedAfter(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	stepOf(t, m, "message")
	for range 10 {
		pagetest.Press(t, m, action.Next)
		require.Regexp(t, "^deliver ", pagetest.LastLine(m))
	}
	stepOf(t, m, "ready")
	for range 10 {
		pagetest.Press(t, m, action.Next)
		require.Regexp(t, "^process-ready ", pagetest.LastLine(m))
		var id int
		_, err := fmt.Sscanf(pagetest.LastLine(m), "process-ready %d", &id)
		require.NoError(t, err)
		require.False(t, m.Session.Frame.Nodes[id-1].Ready, "the Ready is complete")
	}
	pagetest.Press(t, m, action.Back)
	require.Regexp(t, "^process-ready ", pagetest.LastLine(m))

	m = pagetest.Scripted(t, "config async-storage-writes=true\n"+pagetest.Three)
	stepOf(t, m, "ready")
	for range 20 {
		pagetest.Press(t, m, action.Next)
		require.Regexp(t, "^process-(ready|append-thread|apply-thread) ", pagetest.LastLine(m))
		var id int
		for _, verb := range []string{"process-ready %d", "process-append-thread %d", "process-apply-thread %d"} {
			if _, err := fmt.Sscanf(pagetest.LastLine(m), verb, &id); err == nil {
				break
			}
		}
		require.Empty(t, m.Session.Frame.Nodes[id-1].Pending)
	}
}

// Crashes, restarts, and changes of a role, term, commit index, snapshot or configuration
// are always milestones.
func TestHappeningsAreNotSteppedOver(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Do("campaign 1"))
	require.NoError(t, m.Do("run for 100ms"))
	require.NoError(t, m.Do("propose 1 set x 1"))
	require.NoError(t, m.Do("run for 60ms"))
	require.NoError(t, m.Do("snapshot 1"))
	require.NoError(t, m.Do("crash 2"))
	require.NoError(t, m.Do("restart 2"))
	total := m.Session.Total()
	var matter []int
	for i := 1; i <= total; i++ {
		require.NoError(t, m.Seek(i))
		if matters(m.Session.Explanation) || slices.Contains([]string{"crash 2", "restart 2"}, pagetest.LastLine(m)) {
			matter = append(matter, i)
		}
	}
	require.Greater(t, len(matter), 8)
	require.NoError(t, m.Seek(0))
	var stops []int
	for m.Session.Frame.Event < total {
		pagetest.Press(t, m, action.NextMilestone)
		stops = append(stops, m.Session.Frame.Event)
	}
	for _, i := range matter {
		require.Contains(t, stops, i)
	}
	for _, i := range slices.Backward(stops[:len(stops)-1]) {
		pagetest.Press(t, m, action.PreviousMilestone)
		require.Equal(t, i, m.Session.Frame.Event)
	}
}

func TestStepSizesGoRound(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	for i := range session.StepSizes {
		require.Equal(t, i, m.Session.Step)
		pagetest.Press(t, m, action.CycleStepSize)
	}
	require.Zero(t, m.Session.Step)
	require.Error(t, m.Update(app.Act{ID: action.SetStepSize, Arg: "mile"}))
	require.Zero(t, m.Session.Step)
}

func TestAgainRepeatsTheLastStepOrDeed(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NotContains(t, pagetest.Enabled(m), action.Repeat, "there is nothing to repeat")
	pagetest.Press(t, m, action.Next)
	event := m.Session.Frame.Event
	require.NoError(t, m.Update(app.Key{Key: "."}))
	require.Greater(t, m.Session.Frame.Event, event)
	pagetest.Press(t, m, action.Back)
	require.NoError(t, m.Update(app.Key{Key: "."}))
	require.Less(t, m.Session.Frame.Event, event+1)

	m = pagetest.Page(t, 3)
	pagetest.Click(t, m, action.SelectNode, "2")
	pagetest.Press(t, m, action.Campaign)
	require.Equal(t, "campaign 2", pagetest.LastLine(m))
	pagetest.Click(t, m, action.SelectNode, "3")
	pagetest.Press(t, m, action.ToggleContrast) // this action does not count for Repeat
	require.NoError(t, m.Update(app.Key{Key: "."}))
	require.Equal(t, "campaign 3", pagetest.LastLine(m), "on the node that is selected now")
	pagetest.Click(t, m, action.SelectNode, "3")
	require.NoError(t, m.Update(app.Key{Key: "."}))
	require.Equal(t, action.Campaign, m.Dialogs.Current.Action.ID, "a dialog opens if nothing is selected")
}

// matters reports whether an explanation has a change that counts as a milestone.
func matters(x view.Explanation) bool {
	for _, c := range x.Changes {
		switch c.What {
		case "role", "term", "commit", "snapshot", "configuration":
			return true
		}
	}
	return false
}
