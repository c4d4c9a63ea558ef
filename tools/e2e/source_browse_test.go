package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

func TestSlowSourceLeadsFromAQuestionToARun(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.callText("load", votesInFlight)
	p.callText("do", "crash 3")
	own := p.traceHash()

	p.click(testID("lessons"))
	p.WaitUntil(t, query(testID("browse-source"))+" !== null")
	p.click(testID("browse-source"))
	p.waitText("source-entries", "Elections")
	// When the known runs have been played, every statement gets its mark. That must not move a line far down a file out of view.
	p.click(`[data-testid="source-entry"][data-arg="question12"]`)
	p.waitText("source-place", "handleAppendEntries")
	p.waitText("source-run", "gets here in event")
	require.True(t, evaluate[bool](p, `(() => {
		const listing = document.querySelector('[data-testid="source-listing"]');
		const [frame, line] = [listing, listing.querySelector("[aria-current]")].map((e) => e.getBoundingClientRect());
		return frame.top <= line.top && line.bottom <= frame.bottom;
	})()`))

	p.focus(testID("source-search"))
	p.keys("vote refused log" + kb.Enter)
	p.waitText("source-place", "isUpToDate")
	p.waitText("source-run", "gets here in event")

	p.click(testID("source-open-run"))
	p.waitText("source-listing", "→ false")
	require.NotEqual(t, own, p.traceHash())
	require.True(t, p.visible(`[data-testid="source-listing"]:focus`))

	p.click(`[data-testid="banner"] button[data-arg]`)
	p.waitForSource()
	require.Equal(t, own, p.traceHash())
}

func TestSlowSourceShowsTheChosenAnswerOnAPhone(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(390, 844, chromedp.EmulateMobile, chromedp.EmulateTouch))
	p.callText("load", votesInFlight)
	p.tap(testID("lessons"))
	p.WaitUntil(t, query(testID("browse-source"))+" !== null")
	p.tap(testID("browse-source"))
	p.waitText("source-entries", "Elections")
	for _, key := range []string{"question0", "question12", "question12"} {
		entry := `[data-testid="source-entry"][data-arg="` + key + `"]`
		evaluate[any](p, "scrollTo(0, 0)")
		evaluate[any](p, query(entry)+`.scrollIntoView({ block: "center" })`)
		p.tap(entry)
		p.waitText("source-answer", evaluate[string](p, query(entry+" .title")+".textContent"))
		p.waitText("source-run", "gets here in event")
		p.waitForLayout()
		require.True(t, evaluate[bool](p, isSeen+"("+query(testID("source-answer"))+")"), key)
	}
}
