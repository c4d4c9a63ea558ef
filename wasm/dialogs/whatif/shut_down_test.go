package whatif_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/compare"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dispatch"
	"glassraft/wasm/dialogs/setup"
	"glassraft/wasm/dialogs/whatif"
	"glassraft/wasm/internal/pagetest"
)

func TestAHandOverCostsFarLessThanACrash(t *testing.T) {
	t.Parallel()
	longestOutage := func(outage string) (mean [2]float64) {
		m := after(t)
		fill(t, m, whatif.FieldOutage, outage, setup.FieldEtcd, "true", setup.FieldNodes, "5")
		a, b := sides(t, m)
		c, err := compare.Run(a, b, compare.Options{Repeats: 2})
		require.NoError(t, err)
		require.Equal(t, "with five nodes instead of three", c.Changes())
		row := c.Rows[slices.IndexFunc(c.Rows, func(r compare.Row) bool { return r.Key == "no_leader_ms" })]
		return [2]float64{row.Mean[compare.A].Amount, row.Mean[compare.B].Amount}
	}
	crash := longestOutage("leader-crash")
	for _, outage := range []string{"leader-shutdown", "rolling-restart"} {
		for side, length := range longestOutage(outage) {
			require.Positive(t, length, outage)
			require.Less(t, 10*length, crash[side], outage)
		}
	}
}

func TestTheGracefulOutagesWorkWithAnyNumberOfNodes(t *testing.T) {
	t.Parallel()
	for _, outage := range []string{"leader-shutdown", "rolling-restart"} {
		m := pagetest.Page(t, 2)
		fill(t, m, whatif.FieldOutage, outage, setup.FieldNodes, "1")
		a, b := sides(t, m)
		c, err := compare.Run(a, b, compare.Options{Repeats: 2})
		require.NoError(t, err)
		require.Empty(t, c.Incidents, outage)
	}
}

func TestFindAnActionKnowsTheWordsOfMaintenance(t *testing.T) {
	t.Parallel()
	m := pagetest.Leading(t)
	pagetest.Press(t, m, action.OpenPalette)
	for query, want := range map[string][]action.ID{
		"rolling restart":   {action.ShutDown, action.WhatIf, action.OpenLesson},
		"graceful":          {action.ShutDown, action.WhatIf},
		"downtime":          {action.WhatIf, action.StartClients},
		"graceful shutdown": {action.ShutDown},
	} {
		pagetest.TypeQuery(t, m, query)
		for _, id := range want {
			require.True(t, slices.ContainsFunc(m.Dispatcher.Matches(), func(o dispatch.Match) bool { return o.Action.ID == id }), "%s: %s", query, id)
		}
	}
}
