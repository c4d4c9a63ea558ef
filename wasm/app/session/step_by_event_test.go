package session_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

func isTick(line string) bool { return strings.HasPrefix(line, "tick ") }

func TestNextLeavesOutWhatNobodySees(t *testing.T) {
	t.Parallel()
	m, _ := pagetest.Led(t, 3)
	silent := 0
	for range 100 {
		event, before := m.Session.Frame.Event, m.Session.Frame
		pagetest.Press(t, m, action.NextEvent)
		silent += m.Session.Frame.Event - event - 1
		require.NotEmpty(t, m.Session.Explanation.Sentence)
		if isTick(pagetest.LastLine(m)) {
			require.NotEqual(t, before.Nodes, m.Session.Frame.Nodes, "Next stops only at ticks with an effect")
		}
	}
	require.Positive(t, silent, "ticks without an effect are part of the run")
	require.Equal(t, m.Session.Frame.Event, m.Session.Total())
}

func TestBackIsExact(t *testing.T) {
	suite.CheckCostly(t, backIsExact)
}

func backIsExact(t *rapid.T) {
	config := core.Defaults()
	config.Seed = rapid.Uint64().Draw(t, "seed")
	m, err := app.New(config, rapid.IntRange(1, 5).Draw(t, "nodes"))
	require.NoError(t, err)
	m.Appearance.ReducedMotion = true
	m.Session.ByEvents = true
	type place struct {
		frame *view.Frame
		trace string
		backs int // how many times Back must be pressed to return to the place before
	}
	places := []place{{m.Session.Frame, m.TraceHash(), 0}}
	for range rapid.IntRange(5, 40).Draw(t, "steps") {
		backs := walk(t, m)
		places = append(places, place{m.Session.Frame, m.TraceHash(), backs})
	}
	for i := len(places) - 2; i >= 0; i-- {
		for range places[i+1].backs {
			pagetest.Press(t, m, action.Back)
		}
		require.Equal(t, places[i].frame, m.Session.Frame)
		require.Equal(t, places[i].trace, m.TraceHash())
		require.Equal(t, m.Session.Frame.Now, m.Session.Clock)
	}
	last := places[len(places)-1]
	for m.Session.Frame.Event < last.frame.Event {
		pagetest.Press(t, m, action.Next)
	}
	require.Equal(t, last.frame, m.Session.Frame)
	require.Equal(t, last.trace, m.TraceHash())
	pagetest.Click(t, m, action.First, "")
	require.Equal(t, 1, m.Session.Frame.Event)
	pagetest.Click(t, m, action.Last, "")
	require.Equal(t, last.frame, m.Session.Frame)
	require.Equal(t, last.trace, m.TraceHash())
}

// walk does a random action, and returns how many times Back must be pressed to undo it.
func walk(t *rapid.T, m *app.Model) (backs int) {
	event := m.Session.Frame.Event
	pagetest.Click(t, m, action.SelectNode, rapid.SampledFrom([]string{"1", "2", "3"}).Draw(t, "node"))
	id := rapid.SampledFrom([]action.ID{
		"next", "next", "next", "next", "choose", "propose", "crash", "restart", "snapshot-only", "compact", "campaign", "select-message", "drop", "duplicate",
	}).Draw(t, "action")
	arg := ""
	if id == "choose" {
		if len(m.Session.Choices()) == 0 {
			return 0
		}
		arg = rapid.SampledFrom(m.Session.Choices()).Draw(t, "choice").Event.String()
	}
	pagetest.Click(t, m, id, arg)
	switch {
	case m.Session.Frame.Event == event:
		return 0
	}
	return 1
}

func TestNextAndBackAreInverse(t *testing.T) {
	t.Parallel()
	m, _ := pagetest.Led(t, 5)
	for range 100 {
		before := m.Session.Frame
		pagetest.Press(t, m, action.NextEvent)
		after, sentence := m.Session.Frame, m.Session.Explanation
		pagetest.Press(t, m, action.PreviousEvent)
		require.Equal(t, before, m.Session.Frame)
		pagetest.Press(t, m, action.NextEvent)
		require.Equal(t, after, m.Session.Frame)
		require.Equal(t, sentence, m.Session.Explanation)
	}
}

func TestStepsPause(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name string
		msg  app.Msg
	}{
		{"back", app.Act{ID: action.Back}},
		{"next", app.Act{ID: action.Next}},
		{"start", app.Act{ID: action.First}},
		{"end", app.Act{ID: action.Last}},
		{"scrub", app.Scrub{Index: 3}},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m := pagetest.Page(t, 3)
			require.NoError(t, m.Forward(8))
			require.NoError(t, m.Seek(5))
			pagetest.Press(t, m, action.Play)
			require.NoError(t, m.Update(row.msg))
			require.False(t, m.Session.IsPlaying())
		})
	}
}

func TestActingInThePastBranches(t *testing.T) {
	t.Parallel()
	m, n := pagetest.Led(t, 3)
	require.NoError(t, m.Forward(20))
	total, hash := m.Session.Total(), m.TraceHash()
	lines := strings.Split(strings.TrimSpace(m.Session.Script()), "\n")
	lines = lines[len(lines)-total:] // without the head
	fork := n.ID
	require.NoError(t, m.Seek(4))
	atFork := m.Session.Frame

	pagetest.Click(t, m, action.SelectNode, "1")
	pagetest.Press(t, m, action.Crash)
	require.Equal(t, 5, m.Session.Total(), "the branch ends here")
	require.NotContains(t, pagetest.Enabled(m), action.Last)
	require.NoError(t, m.Forward(3))
	branch := m.Session.Total()
	branchHash := m.TraceHash()
	require.NotEqual(t, hash, branchHash)

	// Doing the same events as before leads along the old branch to its end.
	require.NoError(t, m.Seek(4))
	require.Equal(t, atFork, m.Session.Frame)
	require.Equal(t, branch, m.Session.Total(), "going back stays on the branch")
	require.NoError(t, m.Do(lines[4]))
	require.Equal(t, total, m.Session.Total())
	require.NoError(t, m.Seek(total))
	require.Equal(t, hash, m.TraceHash())
	require.Equal(t, fork, pagetest.Leader(t, m).ID)

	require.NoError(t, m.Seek(4))
	require.NoError(t, m.Do("crash 1"))
	require.NoError(t, m.Seek(branch))
	require.Equal(t, branchHash, m.TraceHash())
}

func TestScrubGoesToAnyEvent(t *testing.T) {
	t.Parallel()
	m, _ := pagetest.Led(t, 3)
	total := m.Session.Total()
	for index := range total + 1 {
		require.NoError(t, m.Update(app.Scrub{Index: index}))
		require.Equal(t, index, m.Session.Frame.Event)
		require.Equal(t, total, m.Session.Total())
		require.Equal(t, m.Session.Frame.Now, m.Session.Clock)
	}
	frame := m.Session.Frame
	for _, index := range []int{-1, total + 1} {
		require.Error(t, m.Update(app.Scrub{Index: index}))
		require.Equal(t, frame, m.Session.Frame)
		require.NotEmpty(t, m.Notices.Error)
	}
	require.NoError(t, m.Update(app.Scrub{Index: 0}))
	require.Empty(t, m.Notices.Error)
	require.Equal(t, "Nothing has happened yet.", m.Session.Explanation.Sentence)
	require.Empty(t, m.Session.Frame.Nodes)
	require.NotContains(t, pagetest.Enabled(m), action.Back)
}

func TestAgainRepeatsTheLastStepOrAction(t *testing.T) {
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
	m.Session.ByEvents = true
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
