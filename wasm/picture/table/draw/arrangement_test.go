package draw_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/ui"
)

// layOut reports the sizes of free play in a window, roughly as frame.css and timeline.css make them.
func layOut(t *testing.T, m *app.Model, window stage.Size) {
	main, chrome, lane := stage.Size{Width: window.Width - 32, Height: window.Height - 60}, 148.0, min(max(0.21*window.Height, 124), 190)-70
	if m.Appearance.Presenting {
		main, chrome, lane = window, 65, 0
		if m.Timeline.HasLane() {
			main.Height -= 0.3*window.Height + 7
		}
	}
	picture := stage.Size{Width: main.Width - max(300, 0.26*window.Width), Height: main.Height - chrome}
	if window.Width < 1.45*window.Height {
		picture = stage.Size{Width: main.Width, Height: 0.72*main.Height - chrome}
	}
	if m.Timeline.HasLane() {
		picture.Height -= lane
	}
	pagetest.Send(t, m, app.Resize{Root: ui.RootMain, Size: main})
	pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: picture})
}

// randomLoadRun returns a page at the end of a run with faults, sessions, long writes, and clients that start and stop.
func randomLoadRun(t *testing.T, seed uint64, nodes int) *app.Model {
	m := logsAfter(t, nodes, "log-level none\n")
	commands := []string{
		"propose 2 @anna/1 append favourite tea", "propose 1 set y 1", "crash 1", "restart 1", "partition 2", "heal",
		"snapshot 2", "clients stop", "clients resume", "campaign 3",
	}
	for i := range uint64(12) {
		_ = m.Do(commands[core.Draw(seed, i, 0, 0)%uint64(len(commands))]) // Some aren't possible.
		switch i {
		case 3:
			require.NoError(t, m.Do("add-clients 4"))
		case 9:
			_ = m.Do("clients stop")
		}
		require.NoError(t, m.Do("run for 60ms"))
	}
	return m
}

func TestARunNeverRearrangesTheCluster(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for seed := range uint64(suite.Sizes(4, 16, 64)) {
		m := randomLoadRun(t, seed, []int{3, 5, 7, 9}[seed%4])
		end := m.Session.Total()
		for i := range uint64(24) {
			window := stage.Size{Width: float64(340 + core.Draw(seed, i, 1, 0)%1700), Height: float64(400 + core.Draw(seed, i, 2, 0)%900)}
			if i%2 == 0 {
				pagetest.Press(t, m, action.TogglePresenting)
			}
			var place string
			var hadLane bool
			for part := range 7 {
				require.NoError(t, m.Seek(max(end*part/6, 1)))
				if part == 0 { // The same run, before it had any clients.
					before := logsAfter(t, len(m.Session.Frame.Nodes), "")
					if m.Appearance.Presenting {
						pagetest.Press(t, before, action.TogglePresenting)
					}
					layOut(t, before, window)
					place = before.Stage.Plan().TablePlace()
				}
				layOut(t, m, window)
				if mayChange := m.Appearance.Presenting && m.Timeline.HasLane() && !hadLane; !mayChange {
					require.Equal(t, place, m.Stage.Plan().TablePlace(), "seed %d, %v, part %d", seed, window, part)
				}
				place, hadLane = m.Stage.Plan().TablePlace(), m.Timeline.HasLane()
				seen[fmt.Sprint(m.Appearance.Presenting, place)] = true
			}
			require.True(t, hadLane)
		}
	}
	require.Subset(t, seen, map[string]bool{"falserows": true, "falsebeside": true, "falsebelow": true, "truerows": true, "truebeside": true})
}

func TestAPresentationGetsTheRingWhenTheClientsStart(t *testing.T) {
	t.Parallel()
	for _, nodes := range []int{3, 5} {
		m := logsAfter(t, nodes, "")
		before := m.Session.Total()
		for _, command := range []string{"add-clients 10", "run for 100ms", "clients stop", "run for 300ms"} {
			require.NoError(t, m.Do(command))
		}
		pagetest.Press(t, m, action.TogglePresenting)
		for event, want := range map[int]string{before: "rows", before + 1: "beside", m.Session.Total(): "beside"} {
			require.NoError(t, m.Seek(event))
			layOut(t, m, stage.Size{Width: 1280, Height: 720})
			require.Equal(t, want, m.Stage.Plan().TablePlace(), "%d nodes at event %d", nodes, event)
			require.Equal(t, want == "beside", m.Timeline.HasLane())
		}
	}
}
