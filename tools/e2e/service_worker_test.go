package e2e_test

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
	"glassraft/tools/site"
)

// These tests drive the service worker from pages that start no program, because starting it would take longer than
// everything else.

// bare is an empty page next to the site. Without a Content-Security-Policy, the tests can register the service worker there.
const bare = "bare.html"

// withBare adds the bare page to a host.
func withBare(h responder) responder {
	return func(w http.ResponseWriter, r *http.Request, files http.Handler) {
		if strings.HasSuffix(r.URL.Path, bare) {
			w.Header().Set("Content-Type", "text/html")
			_, _ = w.Write([]byte(`<!doctype html><link rel="icon" href="data:,"><title>Bare</title>`)) // Ignore the error: the browser has disconnected.
			return
		}
		h(w, r, files)
	}
}

// registered is JavaScript that registers the service worker or looks for a new one. It returns "none", "one" if one is
// active, or "a new one" if another one is waiting to replace it.
const registered = `(async () => {
	const found = await navigator.serviceWorker.register("offline.js");
	await found.update().catch(() => {}); // It may have failed already.
	while (found.installing || found.waiting && !found.active || found.active?.state === "activating") await new Promise(requestAnimationFrame);
	return found.waiting ? "a new one" : found.active ? "one" : "none";
})()`

// cachedFiles is JavaScript for the names of the files that the browser keeps, without the notes on open pages.
const cachedFiles = `(async () => {
	const names = [];
	for (const build of await caches.keys()) {
		if (!build.endsWith(" pages")) for (const { url } of await (await caches.open(build)).keys()) names.push(url.slice(location.href.lastIndexOf("/") + 1));
	}
	return names.sort();
})()`

// openBare opens the bare page in a browser that does not keep any files yet.
func (s *changingHost) openBare(t *testing.T, h responder) *e2e.Tab {
	t.Helper()
	s.setResponder(withBare(h))
	tab := s.harness.NewTabAt(t, s.url)
	tab.Navigate(t, s.url+bare)
	return tab
}

// waitForValue waits until a promise in the page has the given value, as JSON.
func waitForValue(t *testing.T, tab *e2e.Tab, promise, want string) {
	t.Helper()
	e2e.Evaluate[bool](t, tab, `(async () => {
		while (JSON.stringify(await `+promise+`) !== `+quoted(t, want)+`) await new Promise(requestAnimationFrame);
		return true;
	})()`)
}

func TestSlowDamagedDownloadIsNeverCached(t *testing.T) {
	t.Parallel()
	requireBrokenDownloadIsDiscarded(t, func(w http.ResponseWriter, r *http.Request, files http.Handler) {
		text := answer(w, r, files)
		text[len(text)/2] ^= 1
		send(w, text, len(text))
	})
}

func TestSlowIncompleteDownloadIsNeverCached(t *testing.T) {
	t.Parallel()
	missing := func(w http.ResponseWriter, r *http.Request, _ http.Handler) { http.NotFound(w, r) }
	for name, spoil := range map[string]responder{"half a file": half, "a broken connection": breakOff, "a missing file": missing} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			requireBrokenDownloadIsDiscarded(t, spoil)
		})
	}
}

// requireBrokenDownloadIsDiscarded checks that a build with a spoiled file never becomes a version, neither at the first visit
// nor in an update.
func requireBrokenDownloadIsDiscarded(t *testing.T, spoil responder) {
	s := newChangingHost(t)
	script := s.file(t, "boot.js").Name
	spoiled := func(files responder) responder {
		return withBare(func(w http.ResponseWriter, r *http.Request, site http.Handler) {
			if strings.Contains(r.URL.Path, "boot.") {
				spoil(w, r, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { files(w, r, site) }))
				return
			}
			files(w, r, site)
		})
	}
	tab := s.openBare(t, spoiled(asBuilt))
	require.Equal(t, "none", e2e.Evaluate[string](t, tab, registered))
	s.setResponder(withBare(asBuilt))
	require.Equal(t, "one", e2e.Evaluate[string](t, tab, registered))

	next := nextBuild(t, s.harness)
	s.setResponder(spoiled(from(next)))
	require.Equal(t, "one", e2e.Evaluate[string](t, tab, registered))
	s.setResponder(down)
	require.Contains(t, e2e.Evaluate[string](t, tab, `fetch("index.html").then((page) => page.text())`), script)
	s.setResponder(withBare(from(next)))
	require.Equal(t, "a new one", e2e.Evaluate[string](t, tab, registered), "the new version waits for the user")
}

// If files are missing or damaged in the browser, they are loaded from the network again.
func TestSlowDamagedCacheIsRepaired(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	tab := s.openBare(t, asBuilt)
	require.Equal(t, "one", e2e.Evaluate[string](t, tab, registered))
	whole := e2e.Evaluate[[]string](t, tab, cachedFiles)
	files := slices.DeleteFunc(slices.Clone(s.harness.Report.Files), func(f site.File) bool {
		loadsOnDemand := f.Source == "worker.wasm" || f.Source == "source.wasm"
		isListCopy := strings.HasSuffix(f.Name, ".json") && f.Name == f.Source
		return loadsOnDemand || isListCopy || strings.HasPrefix(f.Name, "words/") || strings.HasPrefix(f.Name, "first/")
	})
	require.Len(t, whole, len(files)-1, "all but the extras, the copies of the lists, the first screens and the service worker itself")

	tab.Navigate(t, s.url+"notes.html") // a page of the build that starts no program
	style, lessons := s.file(t, "style.css").Name, s.file(t, "lessons/index.json").Name
	e2e.Evaluate[any](t, tab, `(async () => {
		const cache = await caches.open((await caches.keys()).find((name) => !name.endsWith(" pages")));
		for (const name of ["index.html", "`+lessons+`"]) await cache.delete(name);
		await cache.put("`+style+`", new Response("half"));
	})()`)
	const length = `fetch("%").then((file) => file.text()).then((text) => text.length)`
	require.Equal(t, 4, e2e.Evaluate[int](t, tab, strings.ReplaceAll(length, "%", style)))
	require.Greater(t, e2e.Evaluate[int](t, tab, strings.ReplaceAll(length, `"%"`, `"`+style+`", { cache: "reload" }`)), 4)
	require.Greater(t, e2e.Evaluate[int](t, tab, strings.ReplaceAll(length, "%", lessons)), 4)
	e2e.Evaluate[any](t, tab, `navigator.serviceWorker.controller.postMessage("tidy")`)
	waitForValue(t, tab, cachedFiles+".then((names) => names.length)", strconv.Itoa(len(whole)))
	s.setResponder(down)
	require.Greater(t, e2e.Evaluate[int](t, tab, strings.ReplaceAll(length, "%", style)), 4)
}

// Users can turn the service worker off in the address, and if a site no longer has one, it ends for everyone.
// Otherwise visitors would get the old page forever.
func TestSlowServiceWorkerUnregisters(t *testing.T) {
	t.Parallel()
	for name, leave := range map[string]func(s *changingHost, tab *e2e.Tab){
		"when the page says so": func(_ *changingHost, tab *e2e.Tab) {
			e2e.Evaluate[any](t, tab, `navigator.serviceWorker.controller.postMessage("leave")`)
		},
		"when the site has none": func(s *changingHost, tab *e2e.Tab) {
			s.setResponder(func(w http.ResponseWriter, r *http.Request, files http.Handler) {
				if strings.HasSuffix(r.URL.Path, "offline.js") {
					http.NotFound(w, r)
					return
				}
				files.ServeHTTP(w, r)
			})
			e2e.Evaluate[any](t, tab, `navigator.serviceWorker.controller.postMessage("tidy")`)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newChangingHost(t)
			tab := s.openBare(t, asBuilt)
			require.Equal(t, "one", e2e.Evaluate[string](t, tab, registered))
			asked := len(s.requests())
			tab.Navigate(t, s.url+"notes.html")
			require.NotContains(t, s.requests()[asked:], "notes.html")
			tab.Navigate(t, s.url+"notes.html?offline=off")
			require.Contains(t, s.requests()[asked:], "notes.html", "the page comes from the network")
			leave(s, tab)
			waitForValue(t, tab, `Promise.all([caches.keys(), navigator.serviceWorker.getRegistrations()]).then((found) => found.flat().length)`, "0")
		})
	}
}

func TestSlowPageLoadsWithFullStorage(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	tab := s.openBare(t, asBuilt)
	require.Equal(t, "one", e2e.Evaluate[string](t, tab, registered))
	s.limitStorage(t, tab, new(1.0))

	asked := len(s.requests())
	tab.Navigate(t, s.url+"notes.html?full") // The query keeps the browser's HTTP cache from answering.
	require.Contains(t, s.requests()[asked:], "notes.html", "the page comes from the network")
	title := e2e.Evaluate[string](t, tab, "document.title")
	require.Contains(t, title, "Glassraft")

	s.setResponder(down)
	tab.Navigate(t, s.url+"notes.html?again")
	require.Equal(t, title, e2e.Evaluate[string](t, tab, "document.title"), "without a network, it comes from the cache")
}
