package scene_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/history"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
)

func TestSavedRunsShowsWhichRunHoldsAComparison(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "play")
	x.Work(5)
	x.Act(action.ListSavedRuns)
	require.NotContains(t, scenetest.Words(x.Model, ""), "with a comparison")

	h, text := x.Session.History(), x.Session.Script()
	require.NoError(t, h.SetWhatIf(history.WhatIf{Scripts: [2]string{text, text}, End: h.At()}))
	x.Close()
	y := x.Browser.Open(t, "", "course")
	y.Act(action.ListSavedRuns)
	require.Contains(t, scenetest.Words(y.Model, ""), "with a comparison")
}
