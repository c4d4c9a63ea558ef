package e2e_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestStartFromLogs(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1366, 650))
	p.callText("load", threeNodes)
	p.press("new")
	p.press("from.own")
	p.submit(field{"logs", "1 2 / 1 3 / 1 4"})
	p.waitText("given-verdict", "No")
	require.True(t, p.exists("given-objection"))
	require.Equal(t, "true", p.attribute("dialog-submit", "aria-disabled"))

	evaluate[any](p, `location.hash = "given1.5.1,2/1,2/1"`)
	p.waitText("given-answers", "Show the answers")
	require.False(t, p.exists("given-frame"))
	p.press("show-answers")
	p.waitText("given-winners", "if S4 and S5 are empty")
	p.waitText("given-losers", "S4, S5")
	require.True(t, p.exists("given-frame"))

	p.submit()
	require.False(t, p.exists("dialog"))
	require.Len(t, p.frame().Nodes, 5)
	p.stepUntil(hasLeader)
}

func TestFigure7FitsThePreview(t *testing.T) {
	t.Parallel()
	for _, p := range []*page{openPage(t, viewport(375, 667)), openPage(t, viewport(1024, 768))} {
		p.callText("load", threeNodes)
		evaluate[any](p, `location.hash = "given1.7.1,1,1,4,4,5,5,6,6,6,7,7"`)
		p.waitText("given-preview", "12")
		require.Zero(t, evaluate[int](p, `(e => e.scrollWidth - e.clientWidth)(document.querySelector(".sideways"))`))
	}
}

func TestFigure8WhenPresented(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1280, 720))
	p.callText("load", threeNodes)
	p.key("P")
	require.False(t, p.visible("header"))
	p.press("menu.bar")
	p.press("menu.bar.new")
	p.press("from.figure-8")
	p.enter(field{"without", "own-term-commit"})
	p.waitText("one-entry", "elect S5")
}
