package e2e_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/storage"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
)

// changingHost is a host whose site can change or go down while browsers keep a copy of it.
type changingHost struct {
	*host

	answers atomic.Value // the current responder
}

// responder is how a host answers requests for the site's files.
type responder func(w http.ResponseWriter, r *http.Request, files http.Handler)

func asBuilt(w http.ResponseWriter, r *http.Request, files http.Handler) { files.ServeHTTP(w, r) }

func down(http.ResponseWriter, *http.Request, http.Handler) { panic(http.ErrAbortHandler) }

// from returns a responder that serves the files of another build.
func from(dir string) responder {
	files := http.FileServer(http.Dir(dir))
	return func(w http.ResponseWriter, r *http.Request, _ http.Handler) { files.ServeHTTP(w, r) }
}

func newChangingHost(t *testing.T) *changingHost {
	t.Helper()
	s := &changingHost{}
	s.setResponder(asBuilt)
	s.host = newHost(t, func(files http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { s.answers.Load().(responder)(w, r, files) })
	})
	return s
}

func (s *changingHost) setResponder(h responder) { s.answers.Store(h) }

// open opens the page in a new browser that does not keep it for offline use.
func (s *changingHost) open(t *testing.T, suffix string) *page {
	t.Helper()
	p := &page{s.harness.NewTabAt(t, s.url), t}
	p.Navigate(t, p.URL+suffix)
	p.WaitReady(t)
	p.call("pause()")
	return p
}

// openCached opens the page, and waits until the browser keeps it for offline use.
func (s *changingHost) openCached(t *testing.T) *page {
	t.Helper()
	p := s.open(t, "?offline=on")
	evaluate[any](p, `localStorage["glassraft-offline"] = "on"`) // as if the user had chosen it, for the next tabs
	p.waitCached()
	return p
}

func (p *page) waitCached() {
	p.t.Helper()
	evaluate[bool](p, `navigator.serviceWorker.ready.then(() => true)`)
	p.WaitUntil(p.t, "navigator.serviceWorker.controller?.state === 'activated'")
}

// nextBuild returns the folder of a build that differs in one script, which sets the global variable build to 2.
func nextBuild(t *testing.T, harness *e2e.Harness) string {
	t.Helper()
	dir := t.TempDir()
	for _, file := range harness.Report.Files {
		text, err := os.ReadFile(filepath.Join(harness.Dir, file.Name))
		require.NoError(t, err)
		require.NoError(t, os.MkdirAll(filepath.Join(dir, filepath.Dir(file.Name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, file.Name), text, 0o644))
	}
	read := func(name string) []byte {
		text, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		return text
	}
	sumOf := func(text []byte) string { sum := sha256.Sum256(text); return hex.EncodeToString(sum[:])[:12] }
	var changes []string
	change := func(name, newName string, text []byte) {
		changes = append(changes, name, newName, sumOf(read(name)), sumOf(text))
		require.NoError(t, os.Remove(filepath.Join(dir, name)))
		require.NoError(t, os.WriteFile(filepath.Join(dir, newName), text, 0o644))
	}
	script, found := harness.Report.Of("boot.js")
	require.True(t, found)
	text := append(read(script.Name), []byte(";globalThis.build = 2;")...)
	change(script.Name, "boot."+sumOf(text)+".js", text)
	for _, name := range []string{"index.html", "embed.html"} {
		change(name, name, bytes.ReplaceAll(read(name), []byte(script.Name), []byte("boot."+sumOf(text)+".js")))
	}
	worker := strings.NewReplacer(changes...).Replace(string(read("offline.js")))
	worker = strings.Replace(worker, `version="`, `version="2`, 1)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "offline.js"), []byte(worker), 0o644))
	return dir
}

// pressOffline presses a button of the notice about offline use, and waits for the next notice.
func (p *page) pressOffline(button, then string) {
	p.t.Helper()
	p.WaitUntil(p.t, query(testID("offline-"+button))+" !== null")
	evaluate[any](p, query(testID("offline-"+button))+".click()")
	p.waitText("offline", then)
}

// The two large programs travel only when they are used, and the page says so if one is missing.
func TestProgramsAreKeptFromTheirFirstUse(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	p := s.openCached(t)
	worker, source := s.file(t, "worker.wasm").Name, s.file(t, "source.wasm").Name
	unasked := 0
	for _, file := range s.harness.Report.Files {
		if slices.Contains(s.requests(), file.Name) && !file.IsLoadedAtStart() {
			unasked += file.Gzip
		}
	}
	t.Attr("unasked", fmt.Sprintf("%d bytes with gzip", unasked))
	require.Positive(t, unasked)
	require.Less(t, unasked, 1_000_000)
	require.NotContains(t, strings.Join(s.requests(), " "), worker)
	require.NotContains(t, strings.Join(s.requests(), " "), source)

	p.callText("load", threeNodes)
	p.Download(t, func() { p.menu("save-trace") })
	p.WaitUntil(t, "(caches.match('"+worker+"').then((found) => { globalThis.isKept = Boolean(found) }), globalThis.isKept)")
	s.setResponder(down)
	p.reload()
	p.call("pause()")
	p.callText("load", threeNodes)
	_, trace := p.Download(t, func() { p.menu("save-trace") })
	require.NotEmpty(t, trace)
	p.openTab("source")
	p.waitText("source-status", "its first use needs a network")
}

// Once the browser keeps everything, everything works without a network.
func TestPageWorksWithoutANetwork(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	p := s.openCached(t)
	p.menu("offline")
	p.pressOffline("Keep everything", "now keeps the page")
	s.setResponder(down)
	for _, address := range []string{p.URL, p.URL + "index.html#lesson.first-election.3", p.URL + "embed.html"} {
		p.Navigate(t, "about:blank")
		p.Navigate(t, address)
		p.WaitReady(t)
	}
	p.Navigate(t, p.URL+"#course")
	p.WaitReady(t)
	p.askAndReturn()
	p.Navigate(t, p.URL+"teaching.html")
	require.Contains(t, evaluate[string](p, "document.title"), "Teaching")
	require.Equal(t, "sticky", evaluate[string](p, "getComputedStyle(document.querySelector('header')).position"))
	evaluate[any](p, `(field => {
		field.value = "Torn  write membership";
		field.dispatchEvent(new Event("input"));
	})(document.querySelector("#search-field"))`)
	p.WaitUntil(t, `document.querySelector("#search-results a")?.href.endsWith("library-faults.html#a-torn-write-between-two-membership-changes")`)

	p.Navigate(t, p.URL)
	p.WaitReady(t)
	p.call("pause()")
	p.callText("load", threeNodes)
	saved := evaluate[string](p, `glassraftHost.savePicture("stage", "stage.svg", false).then(() => "saved", (error) => error.message)`)
	require.Equal(t, "saved", saved)
	p.menu("scripts")
	p.waitText("dialog", "campaign")
	p.press("dialog-close")
	name, trace := p.Download(t, func() { p.menu("save-trace") })
	require.Equal(t, "run.ndjson", withoutFigures(name))
	require.NotEmpty(t, trace)
	p.openTab("source")
	p.waitForSource()
}

// A new build is downloaded in the background. The old one stays in use until the user presses Reload, and each open
// page gets its files from the build that it came from.
func TestSlowNewBuildIsOffered(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	p := s.openCached(t)
	s.setResponder(from(nextBuild(t, s.harness)))
	p.reload()
	require.False(t, evaluate[bool](p, "'build' in globalThis"), "the page still comes from the old build")
	p.call("pause()")
	p.callText("load", threeNodes)
	p.call("step(20)")
	was := p.position()
	other := p.openSibling()
	p.waitText("offline", "A new version of Glassraft is ready")
	other.waitText("offline", "A new version of Glassraft is ready")
	require.False(t, evaluate[bool](p, "'build' in globalThis"), "nothing reloads by itself")

	s.setResponder(down) // All of the new build has been downloaded.
	p.WaitNavigation(t, func() { clickIn(t, p.Tab, testID("offline-Reload")) })
	p.WaitReady(t)
	require.Equal(t, 2, evaluate[int](p, "build"))
	require.Equal(t, was, p.position(), "the run is kept")
	require.False(t, p.exists("offline"))

	old := s.file(t, "boot.js").Name
	require.False(t, evaluate[bool](other, "'build' in globalThis"))
	require.Equal(t, 200, evaluate[int](other, "fetch('"+old+"').then((response) => response.status)"), "the server no longer has this file")
	evaluate[any](other, query(testID("offline-Close"))+".click()")
	require.False(t, other.exists("offline"))
	other.reload()
	require.Equal(t, 2, evaluate[int](other, "build"))
}

// The host no longer has the program that the cached build would load on demand.
func TestSlowAMissingProgramLeadsToTheNewBuild(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	p := s.openCached(t)
	s.setResponder(s.withoutSource(t, from(nextBuild(t, s.harness))))
	p.callText("load", threeNodes)
	p.openTab("source")
	p.waitText("source-status", "there is a new version")
	p.waitText("offline", "A new version of Glassraft is ready")
}

// withoutSource answers like h, as a host that no longer has the program of the tab Source.
func (s *changingHost) withoutSource(t *testing.T, h responder) responder {
	source := s.file(t, "source.wasm").Name
	return func(w http.ResponseWriter, r *http.Request, files http.Handler) {
		if strings.Contains(r.URL.Path, source) {
			http.NotFound(w, r)
			return
		}
		h(w, r, files)
	}
}

// withoutHTTPCache keeps the browser's own cache from hiding what the service worker does.
func withoutHTTPCache(h responder) responder {
	return func(w http.ResponseWriter, r *http.Request, files http.Handler) {
		w.Header().Set("Cache-Control", "no-store")
		h(w, r, files)
	}
}

func TestSlowTheFirstTabUsesWhatItHasKept(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	s.setResponder(withoutHTTPCache(asBuilt))
	p := s.openCached(t)
	p.menu("offline")
	p.pressOffline("Keep everything", "now keeps the page")
	s.setResponder(s.withoutSource(t, asBuilt))
	p.callText("load", threeNodes)
	p.openTab("source")
	p.waitForSource()
}

// A build with an edited file can't be installed, because its hash is wrong.
func TestSlowAnEditedBuildComesFromTheNetwork(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	s.setResponder(withoutHTTPCache(asBuilt))
	p := s.openCached(t)
	next := nextBuild(t, s.harness)
	index := filepath.Join(next, "index.html")
	text, err := os.ReadFile(index)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(index, append(text, "<!-- edited -->"...), 0o644))
	s.setResponder(withoutHTTPCache(s.withoutSource(t, from(next))))
	p.callText("load", threeNodes)
	p.openTab("source")
	p.waitText("source-status", "Please reload the page")
	for range 2 {
		p.reload()
		require.Equal(t, 2, evaluate[int](p, "build"))
	}

	s.setResponder(down)
	p.reload()
	require.False(t, evaluate[bool](p, "'build' in globalThis"), "the old build still opens without a network")

	require.NoError(t, os.WriteFile(index, text, 0o644))
	s.setResponder(from(next))
	evaluate[any](p, "navigator.serviceWorker.getRegistration().then((found) => found.update()).catch(() => {})")
	p.reload()
	p.waitText("offline", "A new version of Glassraft is ready")
}

// A cache in front of the server may still deliver the old worker after an update. Even then, no page mixes files of two builds:
// browsers that keep the page show the old build, and others the new one.
func TestSlowStaleWorkerMixesNoBuilds(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	p := s.openCached(t)
	next := from(nextBuild(t, s.harness))
	s.setResponder(func(w http.ResponseWriter, r *http.Request, files http.Handler) {
		if strings.HasSuffix(r.URL.Path, "/offline.js") {
			files.ServeHTTP(w, r)
			return
		}
		next(w, r, files)
	})
	p.reload()
	require.False(t, evaluate[bool](p, "'build' in globalThis"))
	p.press("next")

	other := s.open(t, "")
	const installed = `navigator.serviceWorker.register(glassraftHost.workerURL("offline")).then((found) => new Promise((resolve) => {
		const worker = found.installing;
		worker.addEventListener("statechange", () => resolve(worker.state));
	}))`
	require.Equal(t, "redundant", evaluate[string](other, installed), "the old worker finds no old files")
	for range 2 {
		require.Equal(t, 2, evaluate[int](other, "build"))
		other.press("next")
		other.reload()
	}
}

// Users can turn offline use on and off on the page. If there is no room for the files, the page says so and keeps
// working.
func TestSlowOfflineIsSwitchedOnThePage(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	p := s.open(t, "")
	require.NotContains(t, s.requests(), "offline.js", "a site on this machine is not kept unless the user asks for it")
	s.limitStorage(t, p.Tab, new(1e6))
	p.menu("offline")
	p.pressOffline("Keep it", "how much room the browser has")
	s.limitStorage(t, p.Tab, nil)
	p.menu("offline")
	p.waitText("offline", "hasn't kept the page yet")
	p.pressOffline("Stop keeping it", "no longer keeps the page")
	p.menu("offline")
	p.pressOffline("Keep it", "now keeps the page")
	p.menu("offline")
	p.pressOffline("Stop keeping it", "no longer keeps the page")
	p.menu("offline")
	p.pressOffline("Keep it", "now keeps the page")
	require.True(t, evaluate[bool](p, `caches.match("teaching.html").then(Boolean)`))
	p.menu("offline")
	p.pressOffline("Stop keeping it", "no longer keeps the page")
	require.Equal(t, "off", evaluate[string](p, `localStorage["glassraft-offline"]`))
}

// If a reload would lose the run, the page says so first.
func TestSlowNewBuildWarnsBeforeLosingTheRun(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	p := s.openCached(t)
	evaluate[any](p, `Storage.prototype.setItem = () => { throw new DOMException("full", "QuotaExceededError"); }`)
	evaluate[any](p, `sessionStorage.clear()`) // as if the storage had been full from the start
	p.callText("load", threeNodes)
	p.call("step(20)")
	s.setResponder(from(nextBuild(t, s.harness)))
	evaluate[any](p, "navigator.serviceWorker.getRegistration().then((found) => found.update())")
	p.waitText("offline", "A new version of Glassraft is ready")
	evaluate[any](p, query(testID("offline-Reload"))+".click()")
	p.waitText("offline", "a reload would lose it")
	require.Len(t, p.frame().Nodes, 3)
}

// limitStorage sets how many bytes the site may store. nil lifts the limit.
func (s *changingHost) limitStorage(t *testing.T, tab *e2e.Tab, bytes *float64) {
	t.Helper()
	tab.DoChromedp(t, chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, storage.OverrideQuotaForOrigin,
			storage.OverrideQuotaForOriginParams{Origin: strings.TrimSuffix(s.url, subPath), QuotaSize: bytes})
		return err
	}))
}
