package e2e_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// openWeeks opens the first of two pages of another site. On both, inner(i) is the window of an iframe or a player.
func openWeeks(t *testing.T, first, second string) *page {
	t.Helper()
	const head = `<script type="module" src="glassraft-player/player.js"></script><a href="week2.html">Next</a><script>
		const inner = (i) => {
			const element = document.querySelectorAll("iframe, glassraft-player")[i];
			return (element?.shadowRoot?.querySelector("iframe") ?? element)?.contentWindow;
		};
		addEventListener("unload", () => {}); // This keeps the page out of the cache of most browsers.
	</script>`
	withSecond := func(files http.Handler) http.Handler {
		mux := http.NewServeMux()
		mux.Handle("/", files)
		mux.HandleFunc("/week2.html", func(w http.ResponseWriter, _ *http.Request) {
			_, _ = w.Write([]byte(`<!doctype html><link rel="icon" href="data:,">` + head + second))
		})
		return mux
	}
	p := newHostPage(t, withSecond, head+first)
	p.Navigate(t, p.URL)
	return p
}

// iframeOf returns an iframe that loads at once. After Back, Chromium restores a lazy one only sometimes.
func iframeOf(fragment string) string {
	return `<iframe width="700" height="300" src="glassraft-player/site/embed.html` + fragment + `"></iframe>`
}

// inFrame waits until a frame has opened its link, and returns an expression as text. In the expression, g is the frame's API.
func (p *page) inFrame(i int, expression string) string {
	p.t.Helper()
	p.WaitUntil(p.t, fmt.Sprintf(`typeof inner === "function" && inner(%d)?.glassraft?.ready !== undefined`, i))
	api := fmt.Sprintf("inner(%d).glassraft", i)
	evaluate[any](p, api+".ready")
	return evaluate[string](p, fmt.Sprintf(`((g) => String(%s))(%s)`, expression, api))
}

// leaveBy runs JavaScript that replaces the page.
func (p *page) leaveBy(script string) {
	p.t.Helper()
	p.WaitNavigation(p.t, func() { evaluate[any](p, "void setTimeout(() => "+script+")") })
}

func TestEmbeddedPagesKeepTheirOwnContent(t *testing.T) {
	t.Parallel()
	p := openWeeks(t, iframeOf("#lesson.first-election")+iframeOf("#lesson.a-write"), iframeOf("#challenge.just-enough-votes"))
	const lesson, attempt = `[g.lesson()?.name, g.lesson()?.step]`, `[g.challenge()?.name, g.challenge()?.moves]`
	p.inFrame(0, "g.lessonNext()")
	p.inFrame(1, "[g.lessonNext(), g.lessonNext()]")
	p.leaveBy("document.links[0].click()")
	p.inFrame(0, `g.move("campaign 1")`)
	moved := p.inFrame(0, attempt)

	p.leaveBy("history.back()")
	require.Equal(t, "first-election,2", p.inFrame(0, lesson))
	require.Equal(t, "a-write,3", p.inFrame(1, lesson))
	p.Reload(t)
	require.Contains(t, p.inFrame(0, lesson), "first-election,")
	require.Contains(t, p.inFrame(1, lesson), "a-write,")
	p.leaveBy("history.forward()")
	require.Equal(t, moved, p.inFrame(0, attempt))
	p.Reload(t)
	require.Equal(t, moved, p.inFrame(0, attempt))
}

func TestFramesWithoutALinkKeepTheirOwnRuns(t *testing.T) {
	t.Parallel()
	for name, frame := range map[string]string{"iframe": iframeOf(""), "player": `<div style="height: 300px"><glassraft-player></glassraft-player></div>`} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := openWeeks(t, strings.Repeat(frame, 2), frame)
			const crashes = `g.script().match(/^crash .*/gm)`
			p.inFrame(0, `g.do("crash 1")`)
			p.inFrame(1, `g.do("crash 2")`)
			evaluate[any](p, `history.replaceState(null, "", "#section")`)
			p.Reload(t)
			require.Equal(t, []string{"crash 1", "crash 2"}, []string{p.inFrame(0, crashes), p.inFrame(1, crashes)})

			p.leaveBy("document.links[0].click()")
			require.Equal(t, "null", p.inFrame(0, crashes))
			p.inFrame(0, `g.do("crash 3")`)
			p.leaveBy("history.back()")
			require.Equal(t, []string{"crash 1", "crash 2"}, []string{p.inFrame(0, crashes), p.inFrame(1, crashes)})
		})
	}
}

func TestAPlayerReturnsToTheStepInItsAddress(t *testing.T) {
	t.Parallel()
	p := openWeeks(t, `<glassraft-player lesson="first-election"></glassraft-player>`+eventRecorder, "")
	p.inFrame(0, "player.next()")
	p.WaitUntil(t, "player.place?.step === 2")
	evaluate[any](p, `player.setAttribute("step", 1)`)
	p.WaitUntil(t, "player.place.step === 1")
}

func TestSlowAFrameWithPlayOpensNoOtherFramesRun(t *testing.T) {
	t.Parallel()
	p := openWeeks(t, iframeOf("#play"), iframeOf("#play"))
	const crashes = `g.script().match(/^crash .*/gm)`
	p.inFrame(0, `g.do("crash 1")`)
	p.leaveBy("document.links[0].click()")
	p.inFrame(0, "g.version")
	p.waitForLayout()
	require.Equal(t, "null", p.inFrame(0, crashes))
	p.leaveBy("history.back()")
	require.Equal(t, "crash 1", p.inFrame(0, crashes))

	nextSlide := strings.Replace(iframeOf("#play"), "<iframe", `<iframe id="next"`, 1)
	evaluate[any](p, `void (document.querySelector("iframe").outerHTML = `+quoted(t, nextSlide)+`)`)
	require.Equal(t, "null", p.inFrame(0, crashes))
}
