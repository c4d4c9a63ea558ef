package e2e_test

import (
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
)

func TestSlowPageBecomesReady(t *testing.T) {
	t.Parallel()
	tab := open(t, nil)
	tab.WaitReady(t)
	require.Equal(t, "Glassraft", e2e.Evaluate[string](t, tab, "document.title"))
	require.NotEmpty(t, e2e.Evaluate[string](t, tab, "glassraft.version"))
	require.True(t, e2e.Evaluate[bool](t, tab, `document.querySelector('[data-testid="failure"]').hidden`))
	require.True(t, e2e.Evaluate[bool](t, tab, `document.getElementById("loading").hidden`))
	require.Empty(t, tab.ConsoleErrors())
}

// The server holds boot.js back until the program has been requested.
func TestSlowProgramIsRequestedOnceAndBeforeTheOtherScriptsRun(t *testing.T) {
	t.Parallel()
	harness, err := startOnce()
	require.NoError(t, err)
	var requests atomic.Int32
	requested := make(chan struct{})
	tab := harness.Open(t, e2e.Overrides{
		"/glassraft.wasm": func(w http.ResponseWriter, r *http.Request) {
			if requests.Add(1) == 1 {
				close(requested)
			}
			harness.Handler.ServeHTTP(w, r)
		},
		"/boot.js": func(w http.ResponseWriter, r *http.Request) {
			select {
			case <-requested:
				harness.Handler.ServeHTTP(w, r)
			case <-r.Context().Done():
			}
		},
	})
	tab.WaitReady(t)
	require.EqualValues(t, 1, requests.Load())
}

// Browsers need the manifest to install the page, but it must not delay the start.
func TestSlowManifestIsLinkedOnceThePageRuns(t *testing.T) {
	t.Parallel()
	const link = `document.querySelector("link[rel=manifest]")`
	require.True(t, e2e.Evaluate[bool](t, openWithoutProgram(t), link+" === null"))
	tab := open(t, nil)
	tab.WaitUntil(t, link+" !== null")
	require.Equal(t, "Glassraft", e2e.Evaluate[string](t, tab, "fetch("+link+".href).then((file) => file.json()).then((manifest) => manifest.name)"))
}

// In an iframe on another page, embed.html shows the stage, the logs, the explanation and the playback buttons, and
// nothing else.
func TestSlowEmbedInAFrame(t *testing.T) {
	t.Parallel()
	h := newHost(t, nil)
	tab := h.harness.NewTabAt(t, h.url+blogPost)
	failures := tab.WatchFailures(t)
	tab.Navigate(t, tab.URL)
	tab.WaitUntil(t, "frames[0]?.glassraft !== undefined")
	require.Empty(t, e2e.Evaluate[string](t, tab, `frames[0].glassraft.ready.then(() => "", (error) => error.message)`))
	visible := func(selector string) bool {
		return e2e.Evaluate[bool](t, tab, "frames[0]."+query(selector)+".checkVisibility()")
	}
	for _, shown := range []string{testID("stage"), testID("logs"), testID("why"), testID("next"), testID("back")} {
		require.True(t, visible(shown), shown)
	}
	for _, hidden := range []string{"h1", `[data-root="context"]`, testID("story"), `[data-root="inspector"]`, testID("strip")} {
		require.False(t, visible(hidden), hidden)
	}
	e2e.Evaluate[any](t, tab, "frames[0]."+query(testID("by-events"))+".click()")
	before := e2e.Evaluate[int](t, tab, `frames[0].glassraft.pause(), frames[0].glassraft.frame().total`)
	e2e.Evaluate[any](t, tab, "frames[0]."+query(testID("next"))+".click()")
	require.Equal(t, before+1, e2e.Evaluate[int](t, tab, "frames[0].glassraft.frame().total"))
	require.Empty(t, failures())
	require.Empty(t, tab.ConsoleErrors())
}
