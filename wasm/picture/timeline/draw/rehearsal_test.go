package draw_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
)

const (
	rehearsalEnds = "The rehearsal ends here."
	wayBack       = "back to where you left it"
)

// rehearsing returns a tab with a cluster under load, in which the commands have run.
func rehearsing(t *testing.T, commands ...string) *pagetest.Tab {
	x := pagetest.NewBrowser().Open(t, "", "play")
	require.NoError(t, x.Session.Load("glassraft 1\nconfig async-storage-writes=true\n"+threeLed))
	x.Session.ByEvents = false
	for _, command := range append([]string{"add-clients 10 think-us=500000 reads=0% numbers=true", "run for 600ms"}, commands...) {
		do(t, x.Model, command)
	}
	return x
}

func presentFromStart(t *testing.T, m *app.Model) {
	scrub(t, m, 1)
	pagetest.Press(t, m, action.TogglePresenting)
}

// step presses Next or Back, and returns the headline of the situation, or "" at a stop.
func step(t *testing.T, m *app.Model, id action.ID) string {
	pagetest.Act(t, m, id, "")
	pagetest.Settle(t, m)
	if s := m.Session.Situation(); s != nil {
		return s.Headline
	}
	return ""
}

// stepToEnd presses Next until the rehearsal ends, and returns the headlines of the situations on the way.
func stepToEnd(t *testing.T, m *app.Model) (headlines []string) {
	for m.Notices.Output != rehearsalEnds {
		require.Less(t, len(headlines), 60, "the rehearsal never ends")
		headlines = append(headlines, step(t, m, action.Next))
	}
	return slices.DeleteFunc(headlines, func(headline string) bool { return headline == "" })
}

func TestTheRehearsalOutlastsAnInterruption(t *testing.T) {
	t.Parallel()
	for name, interrupt := range map[string]func(*pagetest.Tab) *pagetest.Tab{
		"reload": func(x *pagetest.Tab) *pagetest.Tab {
			x = x.Reload()
			x.Act(action.TogglePresenting) // as the page does when it starts
			return x
		},
		"leaving the mode": func(x *pagetest.Tab) *pagetest.Tab {
			x.Act(action.TogglePresenting)
			x.Act(action.Back)
			x.Act(action.TogglePresenting)
			return x
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			x := rehearsing(t, "crash 1", "run for 700ms")
			end := x.Session.History().At()
			presentFromStart(t, x.Model)
			for _, question := range []string{"partition 2", "partition 3"} {
				for len(x.Session.History().Cluster().Clients()) == 0 {
					step(t, x.Model, action.Next)
				}
				left := x.Session.History().At()
				do(t, x.Model, question)
				do(t, x.Model, "run for 200ms")
				x = interrupt(x)
				require.Contains(t, scenetest.Words(x.Model, "runs"), wayBack)
				pressOtherRun(t, x.Model)
				require.Equal(t, left, x.Session.History().At())
				require.Contains(t, x.Session.History().Line(), end)

				x = interrupt(x)
				require.NotContains(t, scenetest.Words(x.Model, "runs"), wayBack)
			}
			stepToEnd(t, x.Model)
			require.Equal(t, end, x.Session.History().At())
		})
	}
}

func TestAReworkedRunIsANewRehearsal(t *testing.T) {
	t.Parallel()
	x := rehearsing(t)
	fork := x.Session.Total()
	do(t, x.Model, "crash 1")
	presentFromStart(t, x.Model)
	x.Act(action.TogglePresenting)
	scrub(t, x.Model, fork)
	do(t, x.Model, "crash 2")
	do(t, x.Model, "run for 200ms")
	end := x.Session.History().At()
	presentFromStart(t, x.Model)
	require.NotContains(t, scenetest.Words(x.Model, "runs"), wayBack)
	stepToEnd(t, x.Model)
	require.Equal(t, end, x.Session.History().At())
}

func TestNextRestsAtEachOutcomeOfARehearsal(t *testing.T) {
	t.Parallel()
	x := rehearsing(t)
	m := x.Model
	seen := []string{m.Session.Situation().Headline}
	for _, act := range []func(){
		func() { do(t, m, "crash 3") },
		func() { do(t, m, "restart 3") },
		func() { x.Act(action.AddLearner) },
		func() { do(t, m, "crash 4"); do(t, m, "crash 2") },
	} {
		act()
		m.Session.Pause()
		do(t, m, "run for 500ms")
		seen = append(seen, m.Session.Situation().Headline)
	}
	require.Contains(t, strings.Join(seen, " "), "caught up")
	end := m.Session.History().At()
	presentFromStart(t, m)
	require.Equal(t, seen, stepToEnd(t, m))
	require.Equal(t, end, m.Session.History().At())

	require.Empty(t, step(t, m, action.Back), "Back returns to the latest stop")
	require.Equal(t, seen[len(seen)-1:], stepToEnd(t, m))
	step(t, m, action.Next)
	require.Greater(t, m.Session.History().At(), end, "the run can go on")
}

func TestNextDoesNotRepeatAnOutcome(t *testing.T) {
	t.Parallel()
	m := rehearsing(t).Model
	before := m.Session.Total()
	do(t, m, "crash 3")
	presentFromStart(t, m)
	require.NoError(t, m.Atomically(func() error { return m.Session.SeekIndex(before - 20) }))
	require.NotNil(t, m.Session.Situation())
	require.Empty(t, step(t, m, action.Next))
	require.Equal(t, core.KindCrash, m.Session.History().Mark(m.Session.History().At()).Kind)
}
