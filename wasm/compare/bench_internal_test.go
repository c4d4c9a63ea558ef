package compare

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/script"
)

// BenchmarkRepeat reports the time of one repeat, with both its sides, as a multiple of the time that it takes to replay
// the user's run twice. It fails if that is above 1.
func BenchmarkRepeat(b *testing.B) {
	f, err := script.Parse("glassraft 1\nadd-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nstabilize\nadd-clients 3\nhostility rough for=5s\nrun for 6s\n")
	require.NoError(b, err)
	runner, err := script.NewRunner(f)
	require.NoError(b, err)
	for o, more := runner.Step(); more; o, more = runner.Step() {
		require.NoError(b, o.Err)
	}
	h, events := runner.History(), runner.History().Events()
	fork, err := ForkOf(h)
	require.NoError(b, err)
	q := history.WhatIf{Fork: fork, End: h.At()}
	require.NoError(b, q.Changes.SetOption("prevote", "true"))
	x, err := newExperiment(h, q, func(string) error { return nil })
	require.NoError(b, err)

	var repeating, replaying time.Duration
	for number := 1; b.Loop(); number++ {
		began := time.Now()
		_, err := x.runPair(number, func() error { return nil })
		require.NoError(b, err)
		repeating, began = repeating+time.Since(began), time.Now()
		for range 2 {
			replay, err := history.New(h.Config(), func() core.Observer { return check.New() })
			for i := 0; err == nil && i < len(events); i++ {
				_, err = replay.Do(events[i])
			}
			require.NoError(b, err)
		}
		replaying += time.Since(began)
	}
	ratio := float64(repeating) / float64(replaying)
	b.ReportMetric(ratio, "repeat/two-replays")
	require.LessOrEqual(b, ratio, 1.0)
}
