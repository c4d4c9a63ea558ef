package share_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/internal/pagetest"
)

// Each export goes to the program wasm/worker, with the run up to the current event.
func TestExportsAreLeftToTheirProgram(t *testing.T) {
	t.Parallel()
	m, _ := pagetest.Led(t, 3)
	require.NoError(t, m.Back(2))
	m.Window.TakeRequests()
	for id, want := range map[string]browser.Export{
		"save-trace":   {Kind: "trace", Name: ".ndjson", Type: "application/x-ndjson"},
		"save-shiviz":  {Kind: "shiviz", Name: ".shiviz.txt", Type: "text/plain"},
		"save-tla":     {Kind: "tla", Name: ".tla.ndjson", Type: "application/x-ndjson"},
		"save-history": {Kind: "history", Name: ".history.html", Type: "text/html"},
	} {
		pagetest.Press(t, m, action.ID(id))
		requests := m.Window.TakeRequests()
		require.Len(t, requests, 1, id)
		got := requests[0].(browser.Export)
		h, err := script.Load(got.Saved, nil)
		require.NoError(t, err)
		require.Equal(t, m.Session.Script(), script.Format(h.Config(), h.Events()))
		got.Saved, got.Name = nil, strings.TrimPrefix(got.Name, m.Autosave.FileName(""))
		require.Equal(t, want, got)
	}
}

// A saved script states how the run ended, so that play has something to check.
func TestASavedScriptChecksItsOutcome(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ name, lines, want string }{
		{"a leader", pagetest.Three + "campaign 2\nstabilize log-level=none\npropose 2 set x 1\nstabilize\n", "expect leader = S2 and term = 1 and commit = 2\n"},
		{"no leader", pagetest.Three + "campaign 2\nstabilize log-level=none\ncrash 2\n", "expect leader = none and term = 1 and commit = 1\n"},
		{"no nodes", "", "config seed=1\n"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m := pagetest.Page(t, 3)
			require.NoError(t, m.Session.Load("glassraft 1\n"+row.lines))
			pagetest.Press(t, m, action.SaveScript)
			requests := m.Window.TakeRequests()
			saved := string(requests[len(requests)-1].(browser.Download).Bytes)
			require.True(t, strings.HasSuffix(saved, row.want), saved)
			f, err := script.Parse(saved)
			require.NoError(t, err)
			result, err := script.Run(f)
			require.NoError(t, err)
			require.Empty(t, result.Differences)
		})
	}
}

// The error of a failed export stays on the page until the next action.
func TestExportThatFailed(t *testing.T) {
	t.Parallel()
	m, _ := pagetest.Led(t, 3)
	require.NoError(t, m.Update(app.Act{ID: action.ExportTrace}))
	require.Error(t, m.Update(app.Failed{Text: "The export could not be loaded: the server cannot be reached."}))
	require.Equal(t, "The export could not be loaded: the server cannot be reached.", m.Notices.Error)
	pagetest.Press(t, m, action.Back)
	require.Empty(t, m.Notices.Error)
}
