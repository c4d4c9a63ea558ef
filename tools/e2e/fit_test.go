package e2e_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// brokenWords is JavaScript for the words of the one-hour path that take more than one line.
const brokenWords = `[...document.querySelectorAll(".course-path span")].flatMap((span) => [...span.childNodes]).flatMap((node) =>
	[...(node.nodeValue ?? "").matchAll(/\w+/g)].filter((word) => {
		const range = new Range();
		range.setStart(node, word.index);
		range.setEnd(node, word.index + word[0].length);
		return new Set([...range.getClientRects()].map((rect) => rect.top)).size > 1;
	}).map((word) => word[0]))`

func TestLargeTextBreaksNoWordOfThePath(t *testing.T) {
	t.Parallel()
	p := startPageAt(t, nil, "#course", reducedMotion)
	p.WaitUntil(t, query(".course-path li")+" !== null")
	for _, size := range []int{0, 18, 24, 28} {
		if size > 0 { // The browser's minimum font size has the same effect.
			evaluate[any](p, fmt.Sprintf(`(() => {
				const sheet = new CSSStyleSheet();
				sheet.replaceSync(".course-path, .course-path * { font-size: %dpx !important; }");
				document.adoptedStyleSheets = [sheet];
			})()`, size))
		}
		for _, width := range []int64{320, 390, 641, 800, 1024, 1280, 1920} {
			p.Resize(t, width, 800, false)
			p.waitForLayout()
			require.Empty(t, evaluate[[]string](p, brokenWords), "%d px text, %d px window", size, width)
			require.LessOrEqual(t, evaluate[int64](p, "document.documentElement.scrollWidth"), width)
		}
	}
}

func TestThePlayersProgressBarIsClearOfItsEdge(t *testing.T) {
	t.Parallel()
	p := startPageAt(t, nil, "embed.html#lesson.first-election.6", reducedMotion, viewport(800, 600))
	p.WaitUntil(t, query(".answers")+" !== null")
	p.waitForLayout()
	bar := p.box(".steps")
	require.LessOrEqual(t, bar.Y+2*bar.Height, 600.0)
}

func TestACitationDoesNotMoveAPresentedHeadline(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.blur()
	p.key("P")
	for _, size := range [][2]int64{{1280, 720}, {1920, 1080}} {
		p.Resize(t, size[0], size[1], false)
		p.call("seek(0)")
		p.waitForLayout()
		const leave = `.headline [data-act="present"]`
		button, head := p.box(leave), p.box(".headline .head")
		citations := map[string]bool{}
		for range 12 {
			p.waitForDraw(func() { p.call("step(3)") })
			for _, citation := range p.texts(".headline .head > span") {
				citations[citation] = true
			}
			require.Equal(t, []box{button, head}, []box{p.box(leave), p.box(".headline .head")}, "%v, %v", size, citations)
		}
		require.Contains(t, citations, "Raft dissertation §3.8")
	}
}
