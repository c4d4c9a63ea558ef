package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// listen collects the live region's texts in the page's variable heard.
func (p *page) listen() {
	p.t.Helper()
	evaluate[any](p, `window.heard = [], new MutationObserver(() => heard.push(speech.textContent)).observe(speech, { childList: true })`)
}

func TestFeedbackIsSpokenOnceAndInOrder(t *testing.T) {
	t.Parallel()
	p := startPageAt(t, nil, "#lesson.first-election.6", reducedMotion)
	p.listen()
	p.press("lesson-choice")
	for range 5 {
		if !p.exists("lesson-foretold") {
			p.goOn()
		}
	}
	p.waitText("speech", "The answer is")
	heard := evaluate[string](p, `heard.join("\n")`)
	require.Regexp(t, `Not right\. You chose .+ The answer is .+ Each node has one vote`, heard)
	require.Equal(t, 1, strings.Count(heard, "Not right"))
	require.Zero(t, evaluate[int](p, `document.querySelectorAll("#speech *, main [aria-live]").length`))
}

func TestAPlayingRunSpeaksFewHeadlinesAndItsSituation(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t)
	p.callText("load", threeNodes)
	p.press("next")
	p.waitText("speech", "asks for votes")
	p.listen()
	evaluate[any](p, `window.later = performance.now() + 3000, void (performance.now = () => later)`) // There is time for one headline.
	p.press("play")
	p.waitText("speech", "all three agree")
	heard := evaluate[[]string](p, "heard")
	require.Len(t, heard, 2)
	require.Equal(t, p.text("stop-headline")+". "+p.text("why"), heard[1])
}

func TestTheFocusStaysInViewAtFourTimesTheSize(t *testing.T) {
	t.Parallel()
	const isInView = `(() => {
		const { x, y, width, height } = document.activeElement.getBoundingClientRect();
		return document.activeElement !== document.body && document.activeElement.contains(document.elementFromPoint(x + width / 2, y + height / 2));
	})()`
	for link, key := range map[string]string{"#challenge.just-enough-votes": "m", "#play": "k", "#lesson.first-election.6": "1"} {
		p := startPageAt(t, nil, link, reducedMotion, viewport(480, 237))
		p.key(key)
		p.WaitUntil(t, isInView)
	}
}

func TestAPlaceOpensWithItsWordsInViewAtFourTimesTheSize(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ list, link, words string }{
		{"#challenges", "challenge.ghost-write", "challenge-task"},
		{"#course", "path.a-write", "lesson-say"},
	} {
		t.Run(test.link, func(t *testing.T) {
			t.Parallel()
			p := startPageAt(t, nil, test.list, reducedMotion, viewport(480, 237))
			p.WaitUntil(t, query(testID(test.link))+" !== null")
			p.focus(testID(test.link))
			p.key(kb.Enter)
			p.WaitUntil(t, query(testID(test.words))+" !== null")
			p.waitUntilStill()
			top := p.box(testID(test.words)).Y
			require.GreaterOrEqual(t, top, -1.0)
			require.Less(t, top, 237.0/2)
		})
	}
}

func TestSingleKeyShortcutsCanBeSwitchedOff(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.menu("no-keys")
	p.reload()
	p.keys("2x")
	p.key(kb.ArrowRight)
	require.True(t, p.frame().Nodes[1].Up)
	p.menu("no-keys")
	p.key("2")
	p.key("x")
	require.False(t, p.frame().Nodes[1].Up)
}
