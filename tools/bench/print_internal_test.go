package bench

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestResultsArePrintedInColumns(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	printWorkloads(&out, []workloadResult{{Name: "bare loop", Nodes: 3, EventsPerSecond: 9000, NsPerMessage: 800, Ratio: 1}})
	printHistory(&out, historyResult{IdleSpeed: 1850})
	printCondition(&out, conditionResult{Name: "a script", ShortMs: 12, LongMs: 121})
	for _, want := range []string{
		"nodes             events/s  ns/message  ratio",
		"    3  bare loop      9000         800   1.00",
		"idle virtual seconds per second  1850.0  1200 native, 300 wasm",
		"        12       121   10.1  a script",
	} {
		require.Contains(t, out.String(), want)
	}
}
