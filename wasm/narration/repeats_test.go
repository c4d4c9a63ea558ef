package narration_test

import (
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
