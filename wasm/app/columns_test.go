package app_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/panels"
	"glassraft/wasm/app/stage"
)

// filled returns a page whose logs have a given number of entries.
func filled(t *testing.T, entries int) *app.Model {
	t.Helper()
	m := page(t, 3)
	require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\n"))
	for range entries - 1 {
		require.NoError(t, m.Do("propose 1 set x 1"))
	}
	require.NoError(t, m.Do("stabilize log-level=none"))
	require.Equal(t, core.Index(entries), panels.LastIndex(m.Session.Frame))
	return m
}

func TestColumnsOfTheLogsFitTheirFrame(t *testing.T) {
	t.Parallel()
	for _, entries := range []int{1, 5, 12, 40} {
		m := filled(t, entries)
		last := core.Index(0)
		for width := 100.0; width < 2_000; width += 50 {
			send(t, m, app.Resize{Root: "logs", Size: stage.Size{Width: width, Height: 100}})
			if width == 400 {
				last = 0 // from here on it is not a phone
			}
			c := m.Panels.LogColumns()
			require.Positive(t, c.Count)
			if c.Narrow {
				require.GreaterOrEqual(t, c.Count, last, "%d entries, %v wide", entries, width)
				last = c.Count
				continue
			}
			require.LessOrEqual(t, core.Index(entries), max(c.Count, 4), "the whole log is visible, or the columns are narrow")
		}
	}
}

// Next to a lesson, windows of the usual widths show the logs of Figure 7 completely.
// Short logs have labels.
func TestFigureSevenFitsBesideALesson(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		width   float64 // of the logs, in windows of 1280, 1440 and 1920 pixels
		entries int
		want    panels.Columns
	}{
		{509, 4, panels.Columns{Count: 5}},
		{509, 7, panels.Columns{Count: 7, Tight: true}},
		{509, 12, panels.Columns{Count: 12, Tight: true, Narrow: true, HideStateMachine: true}},
		{503, 12, panels.Columns{Count: 12, Tight: true, Narrow: true, HideStateMachine: true}},
		{503, 40, panels.Columns{Count: 16, Tight: true, Narrow: true, HideStateMachine: true}},
		{674, 8, panels.Columns{Count: 8}},
		{674, 11, panels.Columns{Count: 11, Tight: true}},
		{674, 12, panels.Columns{Count: 12, Tight: true, Narrow: true, HideStateMachine: true}},
		{374, 4, panels.Columns{Count: 4, Tight: true}},
		{374, 12, panels.Columns{Count: 11, Tight: true, Narrow: true, HideStateMachine: true}},
	} {
		m := filled(t, row.entries)
		send(t, m, app.Resize{Root: "logs", Size: stage.Size{Width: row.width, Height: 100}})
		require.Equal(t, row.want, m.Panels.LogColumns(), "%v wide, %d entries", row.width, row.entries)
		if m.Panels.Tab = panels.TabLesson; row.width == 374 && row.entries == 12 {
			require.Equal(t, core.Index(12), m.Panels.LogColumns().Count, "next to a lesson on a phone")
		}
	}
}
