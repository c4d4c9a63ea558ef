package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// These tests hold back the program, and look at what a link to a lesson or a challenge shows meanwhile.

// screenTexts is JavaScript that lists the visible texts outside the stage, with their positions in the window.
const screenTexts = `[...document.querySelectorAll(":is(header, main) :is(h2, h3, p, li, th, td, button)")]
	.filter((element) => element.checkVisibility())
	.map((element) => { const { x, y } = element.getBoundingClientRect(); return [element.textContent, Math.round(x), Math.round(y)].join(" "); })`

// nodeCentres is JavaScript that lists the centres of the nodes in the window.
const nodeCentres = `[...document.querySelectorAll(".stage .body")].flatMap((node) => {
	const { x, y, width, height } = node.getBoundingClientRect();
	return [x + width / 2, y + height / 2];
})`

// pauseAnimations is JavaScript that keeps each animation that a script starts at its beginning.
const pauseAnimations = `(() => {
	const { animate } = Element.prototype;
	Element.prototype.animate = function (...values) {
		const animation = animate.apply(this, values);
		animation.pause();
		return animation;
	};
})()`

func openFirstScreen(t *testing.T, link string, set func(*page)) (p *page, release func()) {
	t.Helper()
	p, release = openLinkWithDelayedProgram(t, link, set)
	p.WaitUntil(t, `document.body.dataset.opening === "link"`)
	return p, release
}

func TestSlowFirstScreenMatchesTheProgram(t *testing.T) {
	t.Parallel()
	wide, phone := viewport(1440, 900), viewport(390, 844)
	tests := []struct {
		name, link string
		window     func(*page)
		want       string
	}{
		{"a lesson", "#lesson.a-write", wide, "A write"},
		{"on a laptop", "#lesson.a-write", viewport(1366, 650), "A write"},
		{"its first step, from a chat", "#lesson.a-write.1).", phone, "A write"},
		{"in Chinese", "?lang=zh#lesson.a-write", phone, "客户端"},
		{"a challenge", "#challenge.elect-s1", wide, "S1"},
		{"a challenge on a phone", "#challenge.elect-s1", phone, "S1"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			p, release := openFirstScreen(t, test.link, test.window)
			texts, centres := evaluate[[]string](p, screenTexts), evaluate[[]float64](p, nodeCentres)
			require.Contains(t, strings.Join(texts, "\n"), test.want)
			require.NotEmpty(t, centres)
			const tablePlace = `document.querySelector(".stage").dataset.table`
			place := evaluate[string](p, tablePlace)

			evaluate[any](p, pauseAnimations)
			release()
			p.WaitReady(t)
			require.Equal(t, texts, evaluate[[]string](p, screenTexts))
			require.Equal(t, place, evaluate[string](p, tablePlace))
			require.InDeltaSlice(t, centres, evaluate[[]float64](p, nodeCentres), 1, "the nodes start where they were")
			evaluate[any](p, `document.querySelector(".stage").getAnimations({ subtree: true }).forEach((a) => a.cancel())`)
			require.InDeltaSlice(t, centres, evaluate[[]float64](p, nodeCentres), 20, "and have not far to go")
		})
	}
}

func TestSlowTheProgressCoversNoControl(t *testing.T) {
	t.Parallel()
	// The label of a control counts, but not the empty space around it. A line of text has 2 pixels of that above its letters.
	const covered = `[...document.querySelectorAll("a, button")].filter((control) => {
		const label = new Range();
		label.selectNodeContents(control);
		const a = label.getBoundingClientRect();
		return control.checkVisibility({ visibilityProperty: true }) && [...document.querySelectorAll("#loading, .late")].some((cover) => {
			const b = cover.getBoundingClientRect();
			return a.left < b.right && b.left < a.right && a.top + 2 < b.bottom && b.top < a.bottom;
		});
	}).map((control) => control.textContent)`
	for name, link := range map[string]string{"home": "", "Chinese": "?lang=zh", "a lesson": "#lesson.a-write"} {
		for _, width := range []int64{390, 1366} {
			t.Run(fmt.Sprint(name, " ", width), func(t *testing.T) {
				t.Parallel()
				p, _ := openLinkWithDelayedProgram(t, link, viewport(width, 844))
				p.WaitUntil(t, `document.body.dataset.opening !== undefined && (location.search === "" || document.documentElement.lang !== "en")`)
				evaluate[any](p, `document.getElementById("loading").getAnimations({ subtree: true }).forEach((animation) => animation.finish())`)
				require.True(t, p.visible(testID("late")))
				require.Empty(t, evaluate[[]string](p, covered))
			})
		}
	}
}

func TestAClickOnAFirstScreenWaitsForTheProgram(t *testing.T) {
	t.Parallel()
	p, release := openFirstScreen(t, "#lesson.figure-7", viewport(1440, 900))
	p.waitText("lesson-step", "step 1 of ")
	p.clickOnly(testID("home"))
	p.clickOnly(testID("lesson-next"))
	require.Equal(t, "true", p.attribute("lesson-next", "aria-busy"))
	require.Equal(t, 1, evaluate[int](p, `document.querySelectorAll("[aria-busy=true]").length`), "only the last click counts")
	release()
	p.WaitReady(t)
	p.waitText("lesson-step", "step 2 of ")
}

func TestSlowTheKeyThatOpensAFileWaitsForTheProgram(t *testing.T) {
	t.Parallel()
	p, release := openLinkWithDelayedProgram(t, "", viewport(1280, 720))
	p.WaitUntil(t, `document.body.dataset.opening === "home"`)
	evaluate[any](p, `void (HTMLInputElement.prototype.click = function () { globalThis.chosen = this.type; })`)
	p.SendKeys(t, "o", 0)
	release()
	p.WaitUntil(t, `globalThis.chosen === "file"`)
}

func TestSlowAMoveOnAFirstScreenWaitsForTheProgram(t *testing.T) {
	t.Parallel()
	for name, move := range map[string]func(*page){
		"mouse": func(p *page) { p.clickOnly(testID("lesson-move")) },
		"keyboard": func(p *page) {
			evaluate[any](p, query(testID("lesson-move"))+".focus()")
			p.SendKeys(p.t, kb.Enter, 0)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p, release := openFirstScreen(t, "#lesson.leader-crash", viewport(390, 844))
			move(p)
			release()
			p.WaitReady(t)
			p.waitText("lesson-step", "step 2 of ")
		})
	}
}

func TestSlowFirstScreenFollowsATurnedPhone(t *testing.T) {
	t.Parallel()
	p, release := openFirstScreen(t, "#lesson.a-write", viewport(390, 844))
	viewport(844, 390)(p)
	p.waitForFrames(2)
	texts := evaluate[[]string](p, screenTexts)
	release()
	p.WaitReady(t)
	require.Equal(t, texts, evaluate[[]string](p, screenTexts))
}

func TestSlowLinksWithoutAFirstScreenShowTheirText(t *testing.T) {
	t.Parallel()
	for link, want := range map[string][2]string{
		"#lesson.a-write.3).":   {"A write", "S1 stays up, and S2 is about to save the entry to its disk. Does the client have its “ok” at that moment?"},
		"#challenge.be-a-voter": {"Be a voter", "Answer eight requests for your vote."},
	} {
		t.Run(link, func(t *testing.T) {
			t.Parallel()
			p, _ := openLinkWithDelayedProgram(t, link, viewport(1440, 900))
			p.waitText("loading-title", want[0])
			require.Equal(t, want[1], p.text("loading-task"))
			require.Empty(t, evaluate[[]string](p, stagePositions))
		})
	}
}

func TestSlowTheHomePagesFirstScreenTellsTheMeaningsOfPlayApart(t *testing.T) {
	t.Parallel()
	p, release := openLinkWithDelayedProgram(t, "?lang=zh", viewport(1440, 900))
	defer release()
	p.WaitUntil(t, `document.documentElement.lang === "zh-Hans"`)
	require.Equal(t, "探索", evaluate[string](p, query(testID("free-play")+" .name")+".textContent"))
	require.Equal(t, 1, evaluate[int](p, `(() => {
		const text = document.querySelector(".tagline h2").firstChild, word = new Range();
		word.setStart(text, text.data.indexOf("服务器"));
		word.setEnd(text, word.startOffset + 3);
		return word.getClientRects().length;
	})()`), "the headline breaks between words")
}
