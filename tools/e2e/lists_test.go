package e2e_test

import (
	"net/http"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
	"glassraft/web"
)

// linksToTheCourse has a link of each kind, the list that it needs, and JavaScript that is true once the link is open.
var linksToTheCourse = map[string]struct{ link, list, isOpen string }{
	"a lesson":    {"#lesson.first-election.3", web.LessonsIndex, `glassraft.lesson()?.step === 3`},
	"a challenge": {"#challenge.elect-s1", web.ChallengesIndex, `glassraft.challenge()?.title === "Elect S1"`},
	"a question":  {"#ask.term", web.QuestionsIndex, `glassraft.lesson()?.step > 0`},
}

// withList returns an empty tab whose server calls isServed before it answers a request for a list. If that returns false, it fails.
func withList(t *testing.T, list string, isServed func() bool) *page {
	t.Helper()
	harness, err := startOnce()
	require.NoError(t, err)
	file, found := harness.Report.Of(list)
	require.True(t, found, list)
	p := &page{harness.NewTab(t, e2e.Overrides{"/" + list: func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		if !isServed() {
			http.Error(w, "busy", http.StatusServiceUnavailable)
			return
		}
		// The site's handler would let the browser cache the list, and a reload wouldn't ask for it again.
		http.ServeFile(w, r, filepath.Join(harness.Dir, file.Name))
	}}), t}
	reducedMotion(p)
	return p
}

func TestSlowALinkWaitsForALateList(t *testing.T) {
	t.Parallel()
	for name, row := range linksToTheCourse {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			asked, release := make(chan bool, 9), make(chan bool)
			p := withList(t, row.list, func() bool { asked <- true; return <-release })
			t.Cleanup(func() { close(release) })
			p.Preload(t, fakeTimers+`{
				const now = performance.now.bind(performance);
				performance.now = () => now() + fakeClock.now;
			}`)
			for _, load := range []func(){func() { p.Navigate(t, p.URL+row.link) }, func() { p.Reload(t) }} {
				load()
				<-asked
				address := evaluate[string](p, "location.hash")
				evaluate[any](p, "advance(600_000)")
				p.waitForLayout()
				require.False(t, evaluate[bool](p, `document.getElementById("loading").hidden`))
				require.Equal(t, address, evaluate[string](p, "location.hash"))
				release <- true
				p.WaitReady(t)
				require.True(t, evaluate[bool](p, row.isOpen))
				if row.list == web.QuestionsIndex { // The address now names the lesson, so a reload needs no questions.
					break
				}
			}
		})
	}
}

func TestSlowALinkOutlivesAFailedList(t *testing.T) {
	t.Parallel()
	for name, row := range linksToTheCourse {
		t.Run(name+", in a new tab", func(t *testing.T) {
			t.Parallel()
			var isBack atomic.Bool
			p := withList(t, row.list, isBack.Load)
			p.Navigate(t, p.URL+row.link)
			require.False(t, evaluate[bool](p, "glassraft.ready.then(() => true, () => false)"))
			require.Equal(t, "The course could not be loaded: the server answered 503.", p.WaitFailure(t))
			require.Equal(t, row.link, evaluate[string](p, "location.hash"))
			isBack.Store(true)
			p.WaitNavigation(t, func() { p.clickOnly(testID("reload")) })
			p.WaitReady(t)
			require.True(t, evaluate[bool](p, row.isOpen))
		})
		t.Run(name+", in a running page", func(t *testing.T) {
			t.Parallel()
			var isBack atomic.Bool
			p := withList(t, row.list, isBack.Load)
			p.Navigate(t, p.URL+"#play")
			p.WaitReady(t)
			evaluate[any](p, "location.hash = "+quoted(t, row.link))
			p.waitText("banner-text", "could not be loaded")
			p.waitForLayout()
			require.Equal(t, row.link, evaluate[string](p, "location.hash"))
			isBack.Store(true)
			p.press("banner-reload-link")
			p.WaitUntil(t, row.isOpen)
		})
	}
}

func TestSlowAnotherAddressLeavesAFailedList(t *testing.T) {
	t.Parallel()
	harness, err := startOnce()
	require.NoError(t, err)
	loads := make(chan bool, 9)
	p := &page{harness.NewTab(t, e2e.Overrides{"/" + web.LessonsIndex: http.NotFound, "/loaded": func(http.ResponseWriter, *http.Request) { loads <- true }}), t}
	p.Preload(t, `if (location.hash === "#play") addEventListener("load", () => fetch("loaded"));`)
	p.Navigate(t, p.URL+"#lesson.a-write")
	p.WaitFailure(t)
	evaluate[any](p, `void setTimeout(() => location.hash = "play")`)
	select {
	case <-loads:
	case <-time.After(2 * time.Minute): // This only ends a test that hangs.
		require.Fail(t, "the page has not loaded the new address")
	}
	p.WaitReady(t)
	require.Len(t, p.frame().Nodes, 5)
}
