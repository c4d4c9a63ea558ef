package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/tools/internal/browser/driver"
)

// These timeouts only end tests that hang.
const (
	tabTimeout  = 20 * time.Minute // how long one test may use its tab; the audit of all views takes a third of that
	waitTimeout = 2 * time.Minute  // how long WaitUntil waits
)

// Overrides are handlers that replace the site's responses for some paths, to test failures. The paths are those of the
// sources, such as /boot.js, without the hash that the site has in the name.
type Overrides map[string]http.HandlerFunc

// Tab is a browser tab with its own storage.
type Tab struct {
	URL string // The page's address.

	tab driver.Tab
}

// Open opens the page in a new tab, which closes when the test ends. It does not wait for the program.
func (h *Harness) Open(t testing.TB, overrides Overrides) *Tab {
	t.Helper()
	tab := h.NewTab(t, overrides)
	tab.Navigate(t, tab.URL)
	return tab
}

// NewTab opens an empty tab, so that a test can prepare it before the page loads. Each tab gets its own
// server and origin, because otherwise WebKit's tabs would share their storage.
func (h *Harness) NewTab(t testing.TB, overrides Overrides) *Tab {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		path := r.URL.Path
		if source, hashed := h.sources[path]; hashed {
			path = source
		}
		if override := overrides[path]; override != nil {
			override(w, r)
			return
		}
		if h.processes != nil {
			r.Header.Set("Accept-Encoding", "gzip") // Brotli takes twice as long to decode. Other servers and browsers cover it.
		}
		h.Handler.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	if h.processes == nil {
		return h.NewTabAt(t, server.URL+"/")
	}
	ctx, cancel := context.WithTimeout(context.Background(), tabTimeout)
	t.Cleanup(cancel)
	tab, err := h.processes.lend(t, server.URL).OpenInSameProcess(ctx)
	return wrapTab(t, server.URL+"/", tab, err)
}

// NewTabAt opens an empty tab for a page at another address, on the test's own server.
func (h *Harness) NewTabAt(t testing.TB, url string) *Tab {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), tabTimeout)
	t.Cleanup(cancel)
	tab, err := h.browser.Open(ctx)
	return wrapTab(t, url, tab, err)
}

// NewSibling opens an empty tab that shares the storage of another.
func (tab *Tab) NewSibling(t testing.TB) *Tab {
	t.Helper()
	sibling, err := tab.tab.NewSibling()
	return wrapTab(t, tab.URL, sibling, err)
}

// wrapTab returns a tab that closes when the test ends.
func wrapTab(t testing.TB, url string, tab driver.Tab, err error) *Tab {
	t.Helper()
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, tab.Close()) })
	return &Tab{url, tab}
}

// DoChromedp runs chromedp actions, which only work in Chromium.
func (tab *Tab) DoChromedp(t testing.TB, actions ...chromedp.Action[chromedp.Void]) {
	t.Helper()
	chromium, ok := tab.tab.(*driver.ChromiumTab)
	require.True(t, ok, "only Chromium understands chromedp; use the other methods of the tab")
	require.NoError(t, chromedp.Do(chromium.Context, actions...))
}

// Navigate opens an address and waits until the page has loaded.
func (tab *Tab) Navigate(t testing.TB, url string) {
	t.Helper()
	require.NoError(t, tab.tab.Navigate(url))
}

// Reload reloads the page and waits until it has loaded.
func (tab *Tab) Reload(t testing.TB) {
	t.Helper()
	require.NoError(t, tab.tab.Reload())
}

// WaitNavigation calls do, which must make the page navigate, and waits until the new page has loaded.
func (tab *Tab) WaitNavigation(t testing.TB, do func()) {
	t.Helper()
	require.NoError(t, tab.tab.WaitNavigation(do))
}

// SendMouseEvent sends a mouse event.
func (tab *Tab) SendMouseEvent(t testing.TB, event input.DispatchMouseEventParams) {
	t.Helper()
	require.NoError(t, tab.tab.Mouse(event))
}

// Click clicks at a point, whatever is there.
func (tab *Tab) Click(t testing.TB, x, y float64) {
	t.Helper()
	event := input.DispatchMouseEventParams{X: x, Y: y, Button: input.MouseButtonLeft, ClickCount: 1}
	event.Type = chromedp.MousePressed
	tab.SendMouseEvent(t, event)
	event.Type = chromedp.MouseReleased
	tab.SendMouseEvent(t, event)
}

// Tap taps the screen at a point.
func (tab *Tab) Tap(t testing.TB, x, y float64) {
	t.Helper()
	require.NoError(t, tab.tab.Tap(x, y))
}

// SendKeys sends one key after the other to the focused element, each together with the modifiers.
func (tab *Tab) SendKeys(t testing.TB, keys string, modifiers kb.Modifier) {
	t.Helper()
	require.NoError(t, tab.tab.Keys(keys, modifiers))
}

// Resize sets the size of the page in CSS pixels. A phone also has a touch screen.
func (tab *Tab) Resize(t testing.TB, width, height int64, phone bool) {
	t.Helper()
	require.NoError(t, tab.tab.Resize(width, height, phone))
}

// EmulateMedia overrides a media feature, such as prefers-color-scheme.
func (tab *Tab) EmulateMedia(t testing.TB, feature, value string) {
	t.Helper()
	require.NoError(t, tab.tab.Media(feature, value))
}

// SetUserAgent overrides the browser's user agent string.
func (tab *Tab) SetUserAgent(t testing.TB, name string) {
	t.Helper()
	require.NoError(t, tab.tab.UserAgent(name))
}

// Download calls do, which must start a download, and returns the file's name and content.
func (tab *Tab) Download(t testing.TB, do func()) (name string, text []byte) {
	t.Helper()
	file, err := tab.tab.Download(do)
	require.NoError(t, err)
	return file.Name, file.Content
}

// ChooseFile calls do, which must open a file chooser, and selects the file at path.
func (tab *Tab) ChooseFile(t testing.TB, path string, do func()) {
	t.Helper()
	require.NoError(t, tab.tab.ChooseFile(path, do))
}

// Evaluate runs an expression in the page and returns its value. It waits for promises.
func Evaluate[T any](t testing.TB, tab *Tab, expression string) T {
	t.Helper()
	text, err := tab.tab.Evaluate(expression)
	require.NoError(t, err)
	value, err := decode[T](text)
	require.NoError(t, err, "value of %s", expression)
	return value
}

// TryEvaluate is like Evaluate, but returns the value as JSON, or the error. Use it while the page may be reloading.
func (tab *Tab) TryEvaluate(expression string) ([]byte, error) { return tab.tab.Evaluate(expression) }

// decode parses a value from the page. If the value is missing, it returns an error, unless the type can be nil.
func decode[T any](text []byte) (value T, err error) {
	if len(text) == 0 || string(text) == "null" {
		switch reflect.TypeFor[T]().Kind() {
		case reflect.Interface, reflect.Map, reflect.Pointer, reflect.Slice:
			return value, nil
		default:
			return value, errors.New("there is no value")
		}
	}
	return value, json.Unmarshal(text, &value)
}

// WaitReady waits until the program is ready. If the page fails, the test fails, too, and prints the sentence on the
// page and the console. If the program panicked, the console has Go's stack trace.
func (tab *Tab) WaitReady(t testing.TB) {
	t.Helper()
	failure := Evaluate[string](t, tab, `glassraft.ready.then(() => "", (error) => error.message)`)
	require.Empty(t, failure, "%s", strings.Join(tab.console(false), "\n"))
}

// WaitFrame waits until the page has applied that many patches.
func (tab *Tab) WaitFrame(t testing.TB, frames int) {
	t.Helper()
	tab.WaitUntil(t, fmt.Sprintf("glassraftHost.frames >= %d", frames))
}

// WaitFailure waits until the page shows a failure, and returns its sentence.
func (tab *Tab) WaitFailure(t testing.TB) string {
	t.Helper()
	tab.WaitUntil(t, `document.querySelector('[data-testid="failure"]')?.hidden === false`)
	return Evaluate[string](t, tab, `document.querySelector('[data-testid="failure-sentence"]').textContent`)
}

// WaitUntil checks a condition once per frame until it holds. It does not build a function from text in the page,
// because the page's Content-Security-Policy forbids that.
func (tab *Tab) WaitUntil(t testing.TB, condition string) {
	t.Helper()
	met := Evaluate[bool](t, tab, fmt.Sprintf(`(async (deadline) => {
		while (!(%s)) {
			if (performance.now() > deadline) return false;
			await new Promise(requestAnimationFrame);
		}
		return true;
	})(performance.now() + %d)`, condition, waitTimeout.Milliseconds()))
	require.True(t, met, "timed out waiting for %s", condition)
}

// WatchRequests records the address of every request from now on. The returned function lists them.
func (tab *Tab) WatchRequests(t testing.TB) func() []string {
	t.Helper()
	return tab.watchRequests(t, func(r driver.Request) string { return r.URL })
}

// WatchFailures records failed requests from now on. These include requests that the server answers with an error, but
// not those that the page itself cancelled. The returned function lists them.
func (tab *Tab) WatchFailures(t testing.TB) func() []string {
	t.Helper()
	return tab.watchRequests(t, func(r driver.Request) string {
		if r.Failure == "" {
			return ""
		}
		return r.Failure + ": " + r.URL
	})
}

// watchRequests records requests from now on. The returned function lists the non-empty results of format for them.
func (tab *Tab) watchRequests(t testing.TB, format func(driver.Request) string) func() []string {
	t.Helper()
	requests, err := tab.tab.Watch()
	require.NoError(t, err)
	return func() []string {
		var notes []string
		for _, r := range requests() {
			if text := format(r); text != "" {
				notes = append(notes, text)
			}
		}
		return notes
	}
}

// Preload runs a script in every page that the tab opens from now on, before the page's own scripts.
func (tab *Tab) Preload(t testing.TB, script string) {
	t.Helper()
	require.NoError(t, tab.tab.Preload(script))
}

// ConsoleErrors returns the errors on the tab's console so far, including uncaught exceptions. It leaves out what Go
// prints in a panic, because the browser does not count that as an error. WaitFailure notices panics.
func (tab *Tab) ConsoleErrors() []string { return tab.console(true) }

// console returns all messages so far, or only the errors.
func (tab *Tab) console(onlyErrors bool) []string {
	var found []string
	for _, message := range tab.tab.Console() {
		if message.IsError || !onlyErrors {
			found = append(found, message.Text)
		}
	}
	return found
}
