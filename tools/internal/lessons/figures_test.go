package lessons_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/tools/bench/figure16"
)

// The measurements confirm what “Why timeouts are random” says about its figures. Each row quotes the lesson; a wrong
// answer (-) must be wrong.
func TestFiguresAreReadRight(t *testing.T) {
	t.Parallel()
	curves := map[string]figure16.Curve{}
	published := map[string]string{}
	for _, c := range figure16.MeasuredCurves() {
		curves[c.Range] = c
	}
	for _, s := range figure16.TimeoutRanges() {
		published[s.String()] = s.Published
	}
	median := func(name string) int { return curves[name].Median() }
	neverSlower := func(a, b string) bool {
		for i, downtime := range curves[a].Downtimes {
			if downtime > curves[b].Downtimes[i] {
				return false
			}
		}
		return true
	}
	b := figure16.Defaults().Broadcast
	round := 2*b.LatencyMax + b.Write // from a request to its response, at most
	const ms = core.Millisecond

	lesson := strings.Join(strings.Fields(lessonText(t, "random-timeouts")), " ")
	for quote, holds := range map[string]bool{
		"- wide: 150-155 is slower than 150-300":                                     median("150-300") < median("150-155"),
		"+ a few ms: 150-155 is as quick as 150-300":                                 neverSlower("150-155", "150-300"),
		"- no width: 150-150 is as quick as 150-155":                                 neverSlower("150-150", "150-155"),
		"150-151, more than halves it":                                               2*median("150-151") < median("150-150"),
		"a wider range helps more: 150-175 is quicker than 150-155":                  median("150-175") < median("150-155"),
		"- yes: each one is quicker than the one before":                             median("12-24") < median("25-50"),
		"+ up to a point: 12-24 is no quicker than 25-50":                            median("12-24") >= median("25-50") && median("25-50") < median("50-100"),
		"- no: 100-200 is already slower than 150-300":                               median("100-200") > median("150-300"),
		"take about fifteen milliseconds, mostly spent writing to disk":              round >= 14*ms && round <= 16*ms && 2*b.Write > round,
		"In the paper's own measurements, 12-24 was still the quickest range of all": published["12-24"] == "mean 35, max 152",
		"With 12-24, other nodes time out before the first candidate has its votes":  round >= 12*ms && round <= 24*ms,
		"In the paper's own tests, that took more than ten seconds":                  published["150-150"] == "all above 10000",
	} {
		require.Contains(t, lesson, quote)
		require.Equal(t, !strings.HasPrefix(quote, "- "), holds, quote)
	}
}
