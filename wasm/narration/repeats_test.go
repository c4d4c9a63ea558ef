package narration_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/narration"
	"glassraft/wasm/narration/stop"
)

// S2 never processes its Ready, so all of its campaigns belong to one stop.
// It isn't parallel, because it counts allocations.
func TestALongStopNeedsNoFrameForEachChange(t *testing.T) {
	const campaigns = 5000
	h := newLecture(t, 5, func(*core.Config) {}).Session.History()
	for range campaigns {
		_, err := h.DoAs(history.Origin{}, core.Campaign{Node: 2})
		require.NoError(t, err)
	}
	allocations := testing.AllocsPerRun(1, func() {
		told, err := narration.Tell(h, stop.Unfinished(h, h.At()), new(narration.Moments))
		require.NoError(t, err)
		require.Equal(t, "S2 times out and asks for votes again", told.Headline)
		require.Contains(t, told.Sentence, "starts term 5000")
	})
	require.Less(t, allocations, 10.0*campaigns)
}

// S2 is the only running node with S1's last entry, so 23 followers refuse its first append request at the same time.
func TestAStopTellsTheRetryForEveryFollower(t *testing.T) {
	t.Parallel()
	l := newLecture(t, 25, func(c *core.Config) { c.Link.LatencyMax = c.Link.LatencyMin })
	l.play("campaign 1; go; partition 1,2; propose 1 set x 1; 2; crash 1; heal; campaign 2")
	for l.Cards.Description().Stop.MainChange.Kind != stop.StepsBack {
		require.True(t, l.next())
	}
	told := l.Cards.Description()
	require.Equal(t, 23, strings.Count(told.Headline+strings.Join(told.Others, ""), "S2 retries"), l.describe())
}
