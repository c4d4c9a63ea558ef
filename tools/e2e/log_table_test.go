package e2e_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// visibleCells counts the columns and rows of the table that are completely visible, and lists texts that are cut off or leave their
// box or their tray.
const visibleCells = `(() => {
	const inside = (e, around) => {
		const [inner, outer] = [e.getBoundingClientRect(), around.getBoundingClientRect()];
		return inner.left >= outer.left - 1 && inner.right <= outer.right + 1 && inner.top >= outer.top - 1 && inner.bottom <= outer.bottom + 1;
	};
	const whole = (e) => inside(e, document.querySelector(".stage"));
	const isCut = (e) => e.textContent.endsWith("…") || !inside(e, e.parentElement.querySelector("rect"));
	return {
		Columns: [...document.querySelectorAll(".log .index")].filter(whole).length,
		Rows: [...document.querySelectorAll(".log > [role=row]:not(.heads, .replies)")].filter(whole).length,
		Cut: [...document.querySelectorAll(".log :is(.write, .session, .pair)")].filter(isCut).map((e) => e.textContent),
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
	require.Less(t, evaluate[int](p, `document.querySelectorAll(".log [role=cell]").length`), 150, "only visible entries are drawn")
	p.focus(testID("log-pan"))
	p.key(kb.Home)
	require.True(t, p.exists("log.1.1"))
	require.False(t, p.exists(newest))
	region := p.box(testID("logs")).at(0.5, 0.3)
	head := func() string { return p.text("logs") }
	was := head()
	p.wheel(region, 100, 0)
	require.NotEqual(t, was, head(), "the wheel scrolls the columns")
	require.True(t, strings.Contains(p.attribute("log-pan", "aria-valuetext"), "of 202"))
	end := p.box(testID("log-pan")).at(0.999, 0.5)
	p.Click(t, end.X, end.Y)
	p.waitForFrames(2)
	require.True(t, p.exists(newest), "a click moves the slider")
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
