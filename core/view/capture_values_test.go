package view_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/core/view"
)

// Keys come and go in batches that are both shorter and longer than the entries in which a capture looks for new keys.
func TestCaptureAfterFollowsTheKeys(t *testing.T) {
	t.Parallel()
	s := coretest.New(t, core.Defaults())
	s.AddVoters(1)
	s.Elect(1)
	random := rand.New(rand.NewPCG(1, 2))
	requests := []string{"set k%d 1", `set "k %d" 2`, "append k%d a", "delete k%d", "get k%d", "nonsense %d"}
	frames := []*view.Frame{view.Capture(s.C)}
	for _, batch := range []int{1, 1, 3, 40, 1, 16, 17, 2, 40, 1, 5} {
		for range batch {
			s.Propose(1, fmt.Sprintf(requests[random.IntN(len(requests))], random.IntN(30)))
		}
		s.Settle()
		want := view.Capture(s.C)
		for _, previous := range frames {
			require.Equal(t, want.Nodes[0].Values, view.CaptureAfter(previous, s.C).Nodes[0].Values)
		}
		frames = append(frames, want)
	}
	require.Greater(t, len(frames[len(frames)-1].Nodes[0].Values), 20)
}
