package script

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

func TestLoaderStopsAtItsLimits(t *testing.T) {
	t.Parallel()
	const enough = 1_000_000
	for _, row := range []struct {
		name, lines, want string
		loader            loader
	}{
		{"work", "tick 1 count=100\ntick 1\n", "it takes more than 50 events and ticks", loader{workMax: 50, replayMax: enough, eventsMax: enough}},
		{"events", strings.Repeat("tick 1\n", 5), "more than 3 events in so short a file", loader{workMax: enough, replayMax: enough, eventsMax: 3}},
		{"moves", "tick 1 count=9\nat 1\ntick 1 count=8\nat 1\ntick 1 count=7\n", "it takes more than", loader{workMax: enough, replayMax: 0, eventsMax: enough}},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			_, err := row.loader.load("config seed=1\nadd-nodes 1 voters=(1)\n" + row.lines)
			require.ErrorIs(t, err, core.ErrLimit)
			require.ErrorContains(t, err, row.want)
			require.True(t, row.loader.overLimit)
		})
	}
}
