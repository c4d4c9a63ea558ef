package draw_test

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
	"glassraft/wasm/vdom"
)

func scrub(t *testing.T, m *app.Model, event int) {
	pagetest.Send(t, m, app.Scrub{Index: event})
}

// do runs a command in a transaction, as the page does.
func do(t *testing.T, m *app.Model, command string) {
	require.NoError(t, m.Atomically(func() error { return m.Do(command) }))
}

func pressOtherRun(t *testing.T, m *app.Model) {
	button, _ := scenetest.RequireTestID(t, m, "other-run")
	pagetest.Act(t, m, action.ID(scenetest.Attr(button, "data-act")), scenetest.Attr(button, "data-arg"))
}

// timelineOf returns the strip, its slider and the line about the other run.
func timelineOf(m *app.Model) []vdom.Element {
	s := scene.Draw(m)
	return append(append(scenetest.Drawn(s, "strip."), scenetest.Drawn(s, "scrub")...), scenetest.Drawn(s, "runs")...)
}

func TestAPresentedTimelineIsTheSameWhateverComesNext(t *testing.T) {
	t.Parallel()
	alone := loaded(t)
	start := alone.Session.Total()
	rehearsed := loaded(t, "crash 1", "run for 1s", "restart 1", "partition 2", "run for 5s")
	end := rehearsed.Session.Total()
	scrub(t, rehearsed, end-10)
	do(t, rehearsed, "crash 3")
	for _, m := range []*app.Model{alone, rehearsed} {
		scrub(t, m, start)
		pagetest.Press(t, m, action.TogglePresenting)
	}
	require.Equal(t, timelineOf(alone), timelineOf(rehearsed))

	m := rehearsed
	pagetest.Send(t, m, app.ScrubStrip{Fraction: 0.95})
	require.Equal(t, start, m.Session.Frame.Event, "a click on the empty part reveals nothing")

	scrub(t, m, m.Timeline.IndexAt(float64(m.Session.Frame.Now+900*core.Millisecond)))
	scrub(t, m, start)
	require.Len(t, outageLabels(m), 1, "what was shown stays")
	require.Equal(t, "S1 crashed", scenetest.Words(m, "strip.actions"))

	pagetest.Press(t, m, action.TogglePresenting)
	require.Contains(t, scenetest.Words(m, "strip.actions"), "links cut")
	pagetest.Press(t, m, action.TogglePresenting)
	require.Equal(t, timelineOf(alone), timelineOf(rehearsed), "the next presentation starts afresh")
}

func TestADigressionDoesNotRevealTheRehearsal(t *testing.T) {
	t.Parallel()
	start := loaded(t).Session.Total()
	m := loaded(t, "crash 1", "run for 1s")
	scrub(t, m, start)
	pagetest.Press(t, m, action.TogglePresenting)
	do(t, m, "crash 2")
	do(t, m, "run for 2s")
	require.NotContains(t, scenetest.Words(m, "runs")+scenetest.Words(m, "strip.fork"), "S1")
	pressOtherRun(t, m)
	require.Empty(t, outageLabels(m), "the digression went further, but on another branch")
}

func TestOtherRunReturnsToWhereTheTeacherLeft(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, threeLed)
	fork := m.Session.Total()
	do(t, m, "crash 3") // This branch is abandoned.
	scrub(t, m, fork)
	for _, command := range []string{"propose 1 set x 1", "stabilize", "propose 1 set x 2", "stabilize"} {
		do(t, m, command)
	}
	end, last := m.Session.Total(), m.Session.History().At()
	scrub(t, m, 1)
	pagetest.Press(t, m, action.TogglePresenting)
	for _, row := range []struct {
		at       int
		question string
	}{{fork, "crash 2"}, {fork, "crash 3"}, {fork + 3, "crash 1"}, {end, "crash 2"}, {end, "crash 1"}, {end, "crash 1"}} {
		scrub(t, m, row.at)
		left := m.Session.History().At()
		do(t, m, row.question)
		do(t, m, "stabilize")
		pressOtherRun(t, m)
		require.Equal(t, left, m.Session.History().At(), row)
		require.Contains(t, m.Session.History().Line(), last, row)
	}
}

func TestAPresentationSaysOnceThatTheRehearsalHasEnded(t *testing.T) {
	t.Parallel()
	for name, script := range map[string]string{
		"at rest":          threeLed + "propose 1 set x 1\nstabilize\n",
		"after heartbeats": threeLed + "propose 1 set x 1\nrun for 400ms\n",
		"under load":       threeLed + startClients + "crash 1\nrun for 1500ms\n",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := pagetest.Scripted(t, script)
			m.Session.ByEvents = false
			told := m.Session.Story().Len()
			scrub(t, m, 1)
			pagetest.Press(t, m, action.TogglePresenting)
			for presses := 0; m.Notices.Output != "The rehearsal ends here."; presses++ {
				require.Less(t, presses, 60)
				pagetest.Act(t, m, action.Next, "")
				pagetest.Settle(t, m)
			}
			require.GreaterOrEqual(t, m.Session.Story().CountUpTo(m.Session.Frame.Event), told)
			pagetest.Act(t, m, action.Crash, "2")
			require.Empty(t, m.Notices.Output)
		})
	}
}

func TestALivePresentationHasNoRehearsal(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, threeLed)
	pagetest.Press(t, m, action.TogglePresenting)
	require.Empty(t, m.Notices.Output)
	do(t, m, "crash 1")
	require.Empty(t, m.Notices.Output)
	require.Empty(t, scenetest.TextsOf(scene.Draw(m), "other-run"))

	end := m.Session.Total()
	for _, event := range []int{1, end} {
		scrub(t, m, event)
		require.Empty(t, m.Notices.Output, "looking back doesn't make it a rehearsal")
		require.Empty(t, scenetest.TextsOf(scene.Draw(m), "other-run"))
	}
}

func TestAPresentationShowsNoTranscript(t *testing.T) {
	t.Parallel()
	m := loaded(t)
	runFor := func() {
		pagetest.Press(t, m, action.RunFor)
		pagetest.Send(t, m, app.Submit{})
	}
	runFor()
	require.Contains(t, m.Notices.Output, " events, ")
	pagetest.Press(t, m, action.TogglePresenting)
	require.Empty(t, m.Notices.Output)
	runFor()
	require.Empty(t, m.Notices.Output)
	pagetest.Act(t, m, action.ShutDown, strconv.Itoa(int(pagetest.Leader(t, m).ID)))
	require.Empty(t, m.Notices.Output)
}
