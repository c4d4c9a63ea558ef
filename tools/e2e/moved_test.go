package e2e_test

import (
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
)

const (
	movedNotice = "This site has moved or needs a login. Saved work stays at this address."
	hostsAnswer = "The host's answer"
)

// answering returns a responder that answers every request with a small page and the given status.
func answering(status int) responder {
	return func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		w.Header().Set("Content-Type", "text/html")
		w.WriteHeader(status)
		_, _ = w.Write([]byte(`<!doctype html><link rel="icon" href="data:,"><title>` + hostsAnswer + `</title>`))
	}
}

// turningAway returns a responder that answers with the given status. A redirect leads to another server.
func turningAway(t *testing.T, status int) responder {
	if status >= http.StatusBadRequest {
		return answering(status)
	}
	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		answering(http.StatusOK)(w, r, nil)
	}))
	t.Cleanup(other.Close)
	return func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
		http.Redirect(w, r, other.URL+r.URL.Path, status)
	}
}

// runTask gives the service worker a task, and returns its answer.
func runTask(t *testing.T, tab *e2e.Tab, task string) bool {
	t.Helper()
	return e2e.Evaluate[bool](t, tab, `new Promise((resolve) => {
		const { port1, port2 } = new MessageChannel();
		port1.onmessage = ({ data }) => resolve(data);
		navigator.serviceWorker.controller.postMessage("`+task+`", [port2]);
	})`)
}

// openNotesCached installs the service worker, and opens a cached page that starts no program.
func (s *changingHost) openNotesCached(t *testing.T) *e2e.Tab {
	t.Helper()
	tab := s.openBare(t, asBuilt)
	require.Equal(t, "one", e2e.Evaluate[string](t, tab, registered))
	tab.Navigate(t, s.url+"notes.html")
	return tab
}

func TestMovedSiteIsNoticed(t *testing.T) {
	t.Parallel()
	requireNoticed(t, http.StatusMovedPermanently)
}

func TestSlowLoginIsNoticed(t *testing.T) {
	t.Parallel()
	for _, status := range []int{http.StatusFound, http.StatusUnauthorized, http.StatusForbidden} {
		t.Run(strconv.Itoa(status), func(t *testing.T) {
			t.Parallel()
			requireNoticed(t, status)
		})
	}
}

// A browser asks for a password only if it has made the request itself, so the host takes such a request for a login.
func TestSlowPasswordIsLeftToTheBrowser(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	p := s.openCached(t)
	for _, link := range []string{"?lang=en&note=a%20b#lesson.first-election.2", "embed.html#play", "hosting.html?x#embed", "notes.html"} {
		var logins atomic.Int32
		s.setResponder(down)
		p.Navigate(t, s.url+strings.Replace(strings.Split(link, "#")[0], "hosting", "notes", 1))
		s.setResponder(func(w http.ResponseWriter, r *http.Request, files http.Handler) {
			if r.Header.Get("Sec-Fetch-Dest") == "document" && r.URL.Query().Has("glassraft-login") {
				logins.Add(1)
			}
			if logins.Load() > 0 {
				files.ServeHTTP(w, r)
				return
			}
			w.Header().Set("WWW-Authenticate", `Basic realm="Course"`)
			answering(http.StatusUnauthorized)(w, r, files)
		})
		require.True(t, runTask(t, p.Tab, "checkHost"))
		p.Navigate(t, "about:blank")
		p.Navigate(t, s.url+link)
		require.EqualValues(t, 1, logins.Load(), link)
		require.NotEqual(t, hostsAnswer, evaluate[string](p, "document.title"))
		address, fragment, _ := strings.Cut(link, "#")
		require.Equal(t, s.url+address, evaluate[string](p, `location.href.split("#")[0]`))
		require.Contains(t, evaluate[string](p, "location.hash"), strings.TrimSuffix(fragment, ".2"))
	}
	s.setResponder(down)
	p.Navigate(t, s.url)
	p.WaitReady(t)
}

// requireNoticed checks that the first reload warns, that the second one reaches the host's answer, and that the copy
// and the run are still there afterwards.
func requireNoticed(t *testing.T, status int) {
	s := newChangingHost(t)
	p := s.openCached(t)
	p.callText("load", threeNodes)
	p.call("step(20)")
	was := p.position()
	s.setResponder(turningAway(t, status))
	p.reload()
	p.waitText("offline", movedNotice)
	require.Equal(t, was, p.position())
	address := evaluate[string](p, "location.href")
	p.WaitNavigation(t, func() { clickIn(t, p.Tab, testID("offline-Reload")) })
	p.WaitUntil(t, "document.title === "+quoted(t, hostsAnswer))

	s.setResponder(down)
	p.Navigate(t, "about:blank")
	p.Navigate(t, address)
	p.WaitReady(t)
	require.False(t, runTask(t, p.Tab, "checkHost"))
	require.False(t, p.exists("offline"))
	require.Equal(t, was, p.position())
}

func TestSlowCopyOutlastsARedirect(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	tab := s.openNotesCached(t)
	visit := func(h responder) string {
		s.setResponder(h)
		tab.Navigate(t, "about:blank")
		tab.Navigate(t, s.url+"notes.html")
		return e2e.Evaluate[string](t, tab, "document.title")
	}
	title := visit(asBuilt)
	for _, h := range []responder{asBuilt, down, answering(http.StatusServiceUnavailable), answering(http.StatusOK)} {
		s.setResponder(h)
		require.False(t, runTask(t, tab, "checkHost"))
	}
	moved := turningAway(t, http.StatusMovedPermanently)
	require.Equal(t, title, visit(moved), "nobody is redirected before a page has warned them")
	require.True(t, runTask(t, tab, "checkHost"))
	require.Equal(t, hostsAnswer, visit(moved))

	silent := func(_ http.ResponseWriter, r *http.Request, _ http.Handler) {
		if strings.HasSuffix(r.URL.Path, "offline.js") && r.Method == http.MethodHead {
			<-r.Context().Done()
		}
		panic(http.ErrAbortHandler)
	}
	for _, outage := range []responder{down, answering(http.StatusServiceUnavailable), silent} {
		require.Equal(t, title, visit(outage))
		require.Equal(t, hostsAnswer, visit(moved))
	}

	asked := len(s.requests())
	require.Equal(t, title, visit(asBuilt))
	require.NotContains(t, s.requests()[asked:], "notes.html", "the copy is used as before")
	require.Equal(t, title, visit(moved), "a second redirect needs a new warning")
}

// A portal may redirect to a page that has any status.
func TestSlowPortalDoesNotCostTheCopy(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	tab := s.openNotesCached(t)
	whole := e2e.Evaluate[[]string](t, tab, cachedFiles)
	for _, status := range []int{http.StatusNotFound, http.StatusOK} {
		s.setResponder(func(w http.ResponseWriter, r *http.Request, files http.Handler) {
			if r.URL.Path == "/portal" {
				answering(status)(w, r, files)
				return
			}
			http.Redirect(w, r, s.url+"portal", http.StatusFound)
		})
		runTask(t, tab, "tidy")
		e2e.Evaluate[int](t, tab, `fetch("`+s.file(t, "boot.js").Name+`", { cache: "reload" }).then(({ status }) => status)`)
		require.Equal(t, whole, e2e.Evaluate[[]string](t, tab, cachedFiles))
	}
}

// Some hosts answer 403 for every missing file, and so for a service worker that was deleted.
func TestSlowRefusedWorkerAloneIsNoMove(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	tab := s.openNotesCached(t)
	s.setResponder(func(w http.ResponseWriter, r *http.Request, files http.Handler) {
		if strings.HasSuffix(r.URL.Path, "offline.js") {
			answering(http.StatusForbidden)(w, r, files)
			return
		}
		answering(http.StatusOK)(w, r, files)
	})
	require.False(t, runTask(t, tab, "checkHost"))
	tab.Reload(t)
	require.Equal(t, hostsAnswer, e2e.Evaluate[string](t, tab, "document.title"))
}

func TestSlowAFramesWarningLeavesTheAppItsOwn(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	tab := s.openNotesCached(t)
	title := e2e.Evaluate[string](t, tab, "document.title")
	s.setResponder(turningAway(t, http.StatusForbidden))
	tab.Navigate(t, s.url+"embed.html")
	require.True(t, runTask(t, tab, "checkHost"))
	tab.Navigate(t, s.url+"notes.html")
	require.Equal(t, title, e2e.Evaluate[string](t, tab, "document.title"), "it still comes from the copy")
	tab.Navigate(t, s.url+"embed.html")
	require.Equal(t, hostsAnswer, e2e.Evaluate[string](t, tab, "document.title"))
}
