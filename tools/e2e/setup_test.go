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
	require.True(t, p.exists("given-frame"))

	p.submit()
	require.False(t, p.exists("dialog"))
	require.Len(t, p.frame().Nodes, 5)
	p.stepUntil(hasLeader)
}
