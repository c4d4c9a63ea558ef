package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The machine's speed differs from turn to turn, and in the last turn it changed between the
// two pages. The ratio of the medians would be 1.
func TestRatiosCompareWithinATurn(t *testing.T) {
	step := func(before, now float64) timingPair { return timingPair{{{"a step", before}}, {{"a step", now}}} }
	var out strings.Builder
	printComparison(&out, []timingPair{step(10, 5), step(40, 20), step(20, 30)})
	require.Equal(t, "a step 20.0 20.0 0.50 (0.50 to 1.50)", strings.Join(strings.Fields(out.String()), " "))
}
