package e2e_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAPresentedHeadlineKeepsToThreeLines(t *testing.T) {
	t.Parallel()
	p := afterFailover(t, 1280, 720)
	headline, rest := query(testID("stop-headline")), query(".subject .rest")
	whole := evaluate[string](p, headline+".textContent")
	p.key("P")
	p.WaitUntil(t, rest+" !== null")
	require.Equal(t, whole, evaluate[string](p, headline+".textContent"))
	require.Regexp(t, `^[A-Z].*No answered write was lost\.$|^No answered write was lost\.$`, evaluate[string](p, rest+".textContent"))
	lines := evaluate[float64](p, "("+headline+".clientHeight - "+rest+".clientHeight) / parseFloat(getComputedStyle("+headline+").lineHeight)")
	require.Less(t, lines, 3.5)
	p.key("P")
	p.WaitUntil(t, rest+" === null")
}
