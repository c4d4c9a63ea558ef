package timeline

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/logs/recording"
)

func TestAShortenedRecordingKeepsTheLastStateOfEachNode(t *testing.T) {
	t.Parallel()
	moment := func(at core.Time, node core.NodeID, sentence string) recording.Moment {
		return recording.Moment{At: at, Sentence: sentence, Mark: history.Mark{Node: node}}
	}
	names := []string{"one", "two", "three"}
	long := &recording.Recording{
		Names:    names,
		Moments:  []recording.Moment{moment(1, 3, "a"), moment(2, 3, "b"), moment(3, 1, "c"), moment(4, 2, "d"), moment(5, 1, "e")},
		Requests: []recording.Request{{From: 1, Sent: 2, Arrived: 3}, {From: 2, Sent: 3, Arrived: 5}},
	}
	require.Same(t, long, truncateRecording(long, 5))
	require.Equal(t, &recording.Recording{
		Names:    names,
		Moments:  []recording.Moment{moment(4, 1, "c"), moment(4, 3, "b"), moment(4, 2, "d"), moment(5, 1, "e")},
		Requests: []recording.Request{{From: 2, Sent: 2, Arrived: 4}},
	}, truncateRecording(long, 2))
}
