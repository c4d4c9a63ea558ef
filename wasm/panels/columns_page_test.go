package panels_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/panels"
	"glassraft/wasm/stage"
)

// filled returns a page whose logs have a given number of entries.
func filled(t *testing.T, entries int) *app.Model {
	t.Helper()
	m := pagetest.Page(t, 3)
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
		for width := 200; width < 2_000; width += 50 {
			pagetest.Send(t, m, app.Resize{Root: "logs", Size: stage.Size{Width: float64(width), Height: 100}})
			c := m.Panels.LogColumns(true)
			require.LessOrEqual(t, c.NameWidth+c.StateWidth+int(c.Count)*c.Width, width, "%d entries", entries)
			if c.Size == panels.EntriesLarge {
				require.LessOrEqual(t, core.Index(entries), c.Count, "the whole log is visible, or the entries are small")
			}
		}
	}
}
