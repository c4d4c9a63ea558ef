package e2e_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Without t.Parallel, each subtest gets the process that the one before has returned.
func TestSlowATabFindsNothingOfEarlierTabs(t *testing.T) {
	const state = `JSON.stringify([localStorage.length, sessionStorage.length, name, opener, innerWidth, globalThis.preloaded])`
	harness, err := startOnce()
	require.NoError(t, err)
	for _, name := range []string{"first", "second"} {
		t.Run(name, func(t *testing.T) {
			p := &page{harness.NewTab(t, nil), t}
			p.Navigate(t, p.URL+"licences.txt")
			require.JSONEq(t, `[0, 0, "", null, 800, null]`, evaluate[string](p, state))

			p.Preload(t, "globalThis.preloaded = true")
			p.Resize(t, 700, 500, false)
			p.Reload(t)
			evaluate[any](p, `localStorage.key1 = sessionStorage.key1 = name = "used"`)
			require.JSONEq(t, `[1, 1, "used", null, 700, true]`, evaluate[string](p, state))
		})
	}
}
