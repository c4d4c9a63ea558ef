package main_test

import (
	"context"
	"encoding/json"
	"flag"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/view"
	"glassraft/tools/e2e"
	"glassraft/tools/internal/browser"
)

// browserName is the browser that opens what was installed or packed.
var browserName = flag.String("browser", string(browser.Chromium), "the browser to test in: chromium, firefox or webkit")

// startBrowser starts the browser until the test ends. If it is missing, the test fails; it is never skipped.
func startBrowser(t *testing.T) *e2e.Harness {
	t.Helper()
	harness, err := e2e.StartBrowser(context.Background(), browser.Name(*browserName))
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, harness.Close()) })
	return harness
}

// requirePageWorks opens the page at an address and expects its cluster to elect a leader, without any errors.
func requirePageWorks(t *testing.T, harness *e2e.Harness, url string) {
	t.Helper()
	tab := harness.NewTabAt(t, url)
	failures := tab.WatchFailures(t)
	tab.Navigate(t, tab.URL)
	tab.WaitReady(t)
	text, err := json.Marshal(script)
	require.NoError(t, err)
	e2e.Evaluate[any](t, tab, "glassraft.load("+string(text)+")")
	require.True(t, hasLeader(t, tab, "glassraft"))
	require.Empty(t, failures())
	require.Empty(t, tab.ConsoleErrors())
}

// requirePlayerWorks unpacks the package for npm next to a page with the element, as docs/embedding.md says, and expects the lesson
// in it to elect a leader, without any errors.
func requirePlayerWorks(t *testing.T, harness *e2e.Harness, archive string) {
	t.Helper()
	dir := t.TempDir()
	unpack(t, archive, dir)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "index.html"), []byte(`<!doctype html><title>A page</title><link rel="icon" href="data:,">
		<script type="module" src="glassraft-player/player.js"></script>
		<glassraft-player lesson="first-election"></glassraft-player>
		<script>
			const player = document.querySelector("glassraft-player");
			const ready = new Promise((resolve, reject) => {
				player.addEventListener("ready", resolve);
				player.addEventListener("error", reject);
			});
		</script>`), 0o600))
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	t.Cleanup(server.Close)
	tab := harness.NewTabAt(t, server.URL)
	failures := tab.WatchFailures(t)
	tab.EmulateMedia(t, "prefers-reduced-motion", "reduce") // so that the lesson plays no playbacks
	tab.Navigate(t, tab.URL)
	const inPlayer = `player.shadowRoot.querySelector("iframe").contentWindow.glassraft`
	e2e.Evaluate[any](t, tab, "ready.then(() => null)")
	require.False(t, hasLeader(t, tab, inPlayer))
	e2e.Evaluate[any](t, tab, `(async () => { while (!(await player.next()).ended); })()`)
	require.True(t, hasLeader(t, tab, inPlayer))
	require.Empty(t, failures())
	require.Empty(t, tab.ConsoleErrors())
}

// hasLeader reports whether a node leads in the page with the given API.
func hasLeader(t *testing.T, tab *e2e.Tab, api string) bool {
	t.Helper()
	frame := e2e.Evaluate[view.Frame](t, tab, api+".frame()")
	_, leads := frame.Leader()
	return leads
}
