package e2e_test

import (
	"net/http"
	"sync"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
)

// stagePositions is JavaScript that lists what is on the home page, with positions in the window.
const stagePositions = `[...document.querySelectorAll(".tagline > *, .ways button, .stage :is(.body, text, .timer), .lesson :is(p, button)")]
	.filter((element) => element.checkVisibility())
	.map((element) => { const { x, y, width } = element.getBoundingClientRect(); return [element.textContent, x, y, width].map((v) => Math.round(v) || v).join(" "); })`

// The page shows its first picture before the program has loaded. When the program takes over, nothing moves.
func TestSlowPrerenderedPageMatchesTheFirstFrame(t *testing.T) {
	t.Parallel()
	for name, set := range map[string]func(*page){"wide": viewport(1440, 900), "narrow": viewport(390, 844), "sideways": viewport(844, 390)} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p, release := openWithDelayedProgram(t, func(p *page) {
				set(p)
				p.Preload(p.t, `globalThis.requestAnimationFrame = () => 0`) // The write would be on its way.
			})
			before := evaluate[[]string](p, stagePositions)
			require.Greater(t, len(before), 20)
			release()
			p.WaitReady(t)
			require.Equal(t, before, evaluate[[]string](p, stagePositions))
			require.False(t, evaluate[bool](p, `document.querySelector("[data-early]") !== null`))
		})
	}
	for name, before := range map[string]string{"a run": `localStorage["glassraft.settings"] = "{}"`, "a text": `sessionStorage["glassraft.draft"] = "x"`} {
		t.Run("not for who has "+name, func(t *testing.T) {
			t.Parallel()
			p, _ := openWithDelayedProgram(t, func(p *page) { p.Preload(p.t, before) })
			require.Empty(t, evaluate[[]string](p, stagePositions))
		})
	}
}

// Learn can be clicked before the program has loaded. The course page then keeps its place in the address, and hands on the focus.
func TestAnEarlyClickOpensTheCoursePage(t *testing.T) {
	t.Parallel()
	p, release := openWithDelayedProgram(t, viewport(1440, 900))
	p.clickOnly(testID("etcd-logs"))
	p.clickOnly(testID("lessons"))
	require.Equal(t, "true", p.attribute("lessons", "aria-busy"))
	release()
	p.WaitReady(t)
	p.waitText("course-next", "Start: ")
	require.False(t, p.exists("dialog"), "only the last click counts")
	require.Equal(t, "#course Raft in one hour", evaluate[string](p, `location.hash + " " + document.activeElement.textContent`))
	p.keys(kb.Tab + kb.Enter)
	p.waitText("lesson-step", "step 1 of ")
	require.Equal(t, "#lesson.first-election.1 H2", evaluate[string](p, `location.hash + " " + document.activeElement.tagName`))
}

func TestSlowTheFocusSurvivesTheStartOfTheProgram(t *testing.T) {
	t.Parallel()
	p, release := openWithDelayedProgram(t, viewport(1440, 900))
	evaluate[any](p, query(testID("challenges"))+".focus()")
	release()
	p.WaitReady(t)
	require.Equal(t, "challenges", evaluate[string](p, `document.activeElement.dataset.testid`))
}

// openWithDelayedProgram opens the page, but holds back its program until release is called.
func openWithDelayedProgram(t *testing.T, set func(*page)) (p *page, release func()) {
	t.Helper()
	return openLinkWithDelayedProgram(t, "", set)
}

// openLinkWithDelayedProgram is like openWithDelayedProgram, for an address that is relative to the site.
func openLinkWithDelayedProgram(t *testing.T, link string, set func(*page)) (p *page, release func()) {
	t.Helper()
	harness, err := startOnce()
	require.NoError(t, err)
	held := make(chan struct{})
	release = sync.OnceFunc(func() { close(held) })
	p = &page{harness.NewTab(t, e2e.Overrides{"/glassraft.wasm": func(w http.ResponseWriter, r *http.Request) {
		<-held
		harness.Handler.ServeHTTP(w, r)
	}}), t}
	t.Cleanup(release)
	set(p)
	p.Navigate(t, p.URL+link)
	return p, release
}
