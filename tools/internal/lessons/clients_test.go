package lessons_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
)

// chart is what the chart of the clients' replies shows beside a text, in milliseconds.
type chart struct{ longestOutage, ongoingOutage float64 }

// chartsOf returns the chart for each step of a lesson. The first step has the index 1.
func chartsOf(t *testing.T, name string) []chart {
	file, err := script.Parse(lessonText(t, name))
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	charts := make([]chart, 1)
	ms := func(t core.Time) float64 { return float64(t) / float64(core.Millisecond) }
	for o, more := runner.Step(); more; o, more = runner.Step() {
		if h := runner.History(); script.Speaks(o.Command.Action) {
			record := h.Story(h.At()).Clients()
			charts = append(charts, chart{ms(record.Total().Longest.Length()), ms(record.Ongoing(h.Cluster().Now()).Length())})
		}
	}
	return charts
}

// No condition can ask about outages, so this test checks what the lessons say about them.
func TestTheChartShowsTheOutagesThatLessonsDescribe(t *testing.T) {
	t.Parallel()
	crashes := chartsOf(t, "what-clients-see")
	require.Zero(t, crashes[4], "a follower's crash")
	require.Greater(t, crashes[6].longestOutage, 150.0, "the leader's crash costs an election timeout")
	require.Zero(t, crashes[6].ongoingOutage)
	require.Greater(t, crashes[8].ongoingOutage, 800.0, "no majority")
	require.Zero(t, crashes[9].ongoingOutage)

	restarts := chartsOf(t, "rolling-restart")
	require.Zero(t, restarts[4], "the followers' restarts")
	require.Positive(t, restarts[6].longestOutage, "the hand-over")
	require.Less(t, restarts[6].longestOutage, 100.0, "the hand-over")
	require.Greater(t, restarts[8].longestOutage, 1000.0, "the crash")
	require.Zero(t, restarts[8].ongoingOutage)
}
