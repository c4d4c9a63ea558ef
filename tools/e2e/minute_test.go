package e2e_test

import (
	"net/http"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
)

// These tests only look at the page, because an API call would end the first minute.

// hurry steps through the first minute with a key until a button appears.
func (p *page) hurry(button string) {
	p.t.Helper()
	for range 30 {
		if p.exists(button) {
			return
		}
		p.key(kb.ArrowRight)
	}
	require.Fail(p.t, "the first minute does not get to "+button)
}

// On their first visit, people see one sentence and five nodes. They crash the leader, bet on the next one, and then
// find the rest of the page around the same run.
func TestTheFirstMinuteOfAVisitor(t *testing.T) {
	t.Parallel()
	p := startPage(t, viewport(1280, 720))
	hidden := []string{testID("lessons"), testID("logs"), testID("timeline"), testID("play") + ".primary"}
	said := p.text("lesson-say")
	require.Contains(t, said, "Five nodes")
	for _, part := range hidden {
		require.False(t, evaluate[bool](p, query(part)+"?.checkVisibility() ?? false"), part)
	}
	p.WaitUntil(t, query(testID("lesson-say"))+`?.textContent.startsWith("S1 timed out first")`) // by itself
	p.hurry("lesson-next")
	p.clickOnly(testID("node.1") + " .body")
	p.WaitUntil(t, query(testID("lesson-choice"))+" !== null")
	require.Contains(t, p.attribute("node.1", "aria-label"), "down")
	p.clickOnly(testID("node.3") + " .body")
	p.WaitUntil(t, query(testID("first-lesson"))+" !== null")
	require.Contains(t, p.text("lesson-say"), "It's S2")
	require.Empty(t, evaluate[[]string](p, tight))
	p.clickOnly(testID("tour-leave"))
	p.WaitUntil(t, query(testID("logs"))+".checkVisibility()")
	for _, part := range []string{testID("lessons"), testID("timeline"), testID("play") + ".primary"} {
		require.True(t, p.visible(part), part)
	}
	require.Contains(t, p.attribute("node.2", "aria-label"), "leader")

	p.Reload(t)
	p.WaitReady(t)
	require.False(t, p.exists("tour-leave"), "a second visit does not show the first minute")
}

// The text above the nodes grows and shrinks, and so could push them around.
func TestTheFirstMinuteStandsStillOnAPhone(t *testing.T) {
	t.Parallel()
	p := startPage(t, viewport(390, 844, chromedp.EmulateMobile))
	top := p.box(testID("stage")).Y
	p.hurry("lesson-next")
	require.Equal(t, top, p.box(testID("stage")).Y)
	p.clickOnly(testID("lesson-next"))
	p.WaitUntil(t, query(testID("lesson-choice"))+" !== null")
	p.clickOnly(testID("lesson-choice"))
	p.WaitUntil(t, query(testID("lesson-verdict"))+" !== null || "+query(testID("first-lesson"))+" !== null")
	require.Equal(t, top, p.box(testID("stage")).Y)
}

// Pause and Skip work with the mouse, and with the keys that they name.
func TestTheFirstMinuteIsPausedAndSkipped(t *testing.T) {
	t.Parallel()
	for name, by := range map[string]struct{ pause, skip func(*page) }{
		"mouse": {
			func(p *page) { p.clickOnly(testID("minute-play")) },
			func(p *page) { p.clickOnly(testID("tour-leave")) },
		},
		"keyboard": {func(p *page) { p.keys(" ") }, func(p *page) { p.keys(kb.Escape) }},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startPage(t, viewport(1280, 720))
			p.waitText("minute-play", "Pause")
			by.pause(p)
			p.waitText("minute-play", "Play")
			const stage = `document.querySelector(".stage").outerHTML`
			still := evaluate[string](p, stage)
			p.pictures()
			require.Equal(t, still, evaluate[string](p, stage))
			by.pause(p)
			p.waitText("minute-play", "Pause")
			p.WaitUntil(t, stage+" !== "+quoted(t, still))
			by.skip(p)
			p.WaitUntil(t, query(testID("logs"))+"?.checkVisibility()")
			require.False(t, p.exists("tour-leave"))
		})
	}
}

// Continue plays the events of a step. The old text stays until the playback ends, and a second press ends it at once.
func TestContinuePlaysTheStep(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1280, 720))
	evaluate[any](p, `location.hash = "lesson.first-election.2"`)
	p.waitText("lesson-step", "step 2 of")
	p.clickOnly(testID("lesson-next"))
	p.WaitUntil(t, "glassraft.frame().playing")
	require.Contains(t, p.text("lesson-step"), "step 2 of")
	p.waitText("lesson-step", "step 3 of") // by itself
	p.WaitUntil(t, "!glassraft.frame().playing")
	end := p.frame().Event

	p.press("lesson-back")
	p.waitText("lesson-step", "step 2 of")
	p.clickOnly(testID("lesson-next"))
	p.WaitUntil(t, "glassraft.frame().playing")
	p.key(" ")
	require.Contains(t, p.text("lesson-step"), "step 3 of")
	require.Equal(t, end, p.frame().Event)
}

// The answer to a question appears nowhere before it has happened, neither in Why nor on the timeline.
func TestTheAnswerIsHiddenUntilItHappens(t *testing.T) {
	t.Parallel()
	p := startPageAt(t, nil, "#lesson.first-election.8", viewport(1440, 900))
	p.waitText("lesson-question", "Who will win?")
	p.press("lesson-choice")
	p.press("look.timeline")
	const told = `(document.querySelector('[data-testid="mark.lead"]') !== null || /is the leader for term/.test(document.querySelector('[data-testid="why"]').textContent))`
	require.False(t, evaluate[bool](p, told))
	evaluate[any](p, `void (globalThis.pictures = [], (() => {
		const look = () => {
			const { playing, nodes } = glassraft.frame();
			if (playing) pictures.push([nodes[0].role === "leader", `+told+`].join());
			requestAnimationFrame(look);
		};
		look();
	})())`)
	p.clickOnly(testID("lesson-next"))
	p.waitText("lesson-step", "step 9 of")
	require.True(t, evaluate[bool](p, told))
	pictures := evaluate[[]string](p, "pictures")
	require.Contains(t, pictures, "false,false", "the playback takes a while")
	require.NotContains(t, pictures, "false,true")
}

// seen is JavaScript that lists what is on the stage and in the lesson's text, with positions in the window.
const seen = `[...document.querySelectorAll(".stage .body, .stage .name, .link line, .lesson h2, .lesson p")]
	.filter((element) => element.checkVisibility())
	.map((element) => { const { x, y, width } = element.getBoundingClientRect(); return [element.textContent, x, y, width].map((v) => Math.round(v) || v).join(" "); })`

// The page shows its first picture before the program has loaded. When the program takes over, nothing moves.
func TestTheFirstPictureComesBeforeTheProgram(t *testing.T) {
	t.Parallel()
	for name, set := range map[string]func(*page){"wide": viewport(1440, 900), "narrow": viewport(390, 844)} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p, release := withoutProgram(t, set)
			before := evaluate[[]string](p, seen)
			require.Greater(t, len(before), 20)
			release()
			p.WaitReady(t)
			require.Equal(t, before, evaluate[[]string](p, seen))
			require.False(t, evaluate[bool](p, `document.querySelector("[data-early]") !== null`))
		})
	}
	for name, before := range map[string]string{"a run": `localStorage["glassraft.settings"] = "{}"`, "a text": `sessionStorage["glassraft.draft"] = "x"`} {
		t.Run("not for who has "+name, func(t *testing.T) {
			t.Parallel()
			p, _ := withoutProgram(t, func(p *page) { p.beforehand(before) })
			require.Empty(t, evaluate[[]string](p, seen))
		})
	}
}

// withoutProgram opens the page, but holds back its program until release is called.
func withoutProgram(t *testing.T, set func(*page)) (p *page, release func()) {
	t.Helper()
	stage, err := startOnce()
	require.NoError(t, err)
	held := make(chan struct{})
	release = sync.OnceFunc(func() { close(held) })
	p = &page{stage.Blank(t, e2e.Overrides{"/glassraft.wasm": func(w http.ResponseWriter, r *http.Request) {
		<-held
		stage.Handler.ServeHTTP(w, r)
	}}), t}
	t.Cleanup(release)
	set(p)
	p.Navigate(t, p.URL)
	return p, release
}
