package e2e_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// visibleCells counts the columns and rows of the logs that are completely visible, and lists texts that are cut off. The
// browser rounds the sizes, so a difference of one pixel means nothing.
const visibleCells = `(() => {
	const frame = document.querySelector('[data-testid="logs-region"]').getBoundingClientRect();
	const whole = (e) => { const b = e.getBoundingClientRect(); return b.top >= frame.top && b.bottom <= frame.bottom + 0.5 && b.left >= frame.left && b.right <= frame.right; };
	const leavesItsBox = (e) => {
		const words = document.createRange();
		words.selectNodeContents(e);
		const [inner, outer] = [words.getBoundingClientRect(), e.closest(".box").getBoundingClientRect()];
		return inner.left < outer.left - 1 || inner.right > outer.right + 1 || words.getClientRects().length > 1;
	};
	const isCut = (e) => e.checkVisibility() && getComputedStyle(e).position !== "absolute" && e.clientWidth > 0 &&
		(e.scrollWidth > e.clientWidth + 1 || e.matches(".box > *") && leavesItsBox(e));
	return {
		Columns: [...document.querySelectorAll(".log .index")].filter(whole).length,
		Rows: [...document.querySelectorAll(".log tbody tr")].filter(whole).length,
		Cut: [...document.querySelectorAll(".log :is(.label, .term, .standing, .what, .index button)")].filter(isCut).map((e) => e.textContent),
	};
})()`

type cells struct {
	Columns, Rows int
	Cut           []string
}

func TestSlowLogsPan(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", ledCluster)
	p.menu("propose-key")
	p.submit(field{"value", "0"}, field{"times", "200"})
	last := p.leader().Log.Last().Index
	require.Equal(t, core.Index(202), last)
	newest := "log.1." + strconv.Itoa(int(last))
	require.True(t, p.exists(newest), "the logs follow the newest entries")
	require.False(t, p.exists("log.1.5"))
	require.Less(t, evaluate[int](p, `document.querySelectorAll('[data-root="logs.body"] td').length`), 150, "only visible entries are drawn")
	p.focus(testID("log-pan"))
	p.key(kb.Home)
	require.True(t, p.exists("log.1.1"))
	require.False(t, p.exists(newest))
	region := p.box(testID("logs-region")).at(0.5, 0.3)
	head := func() string { return p.text("logs") }
	was := head()
	p.wheel(region, 100, 0)
	require.NotEqual(t, was, head(), "the wheel scrolls the columns")
	require.True(t, strings.Contains(p.attribute("log-pan", "aria-valuetext"), "of 202"))
}

func TestSlowManyKeysPushNoLogOutOfSight(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	text := "glassraft 1\nadd-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nstabilize\n"
	for _, key := range "abcdefg" {
		text += "propose 1 set " + string(key) + " 1\n"
	}
	p.callText("load", text+"stabilize\n")
	p.waitForLayout()
	require.True(t, p.visible(testID("log.1.values")))
	require.Equal(t, 5, evaluate[cells](p, visibleCells).Rows)
}
