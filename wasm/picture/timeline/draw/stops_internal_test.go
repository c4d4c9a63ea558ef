package draw

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/picture/timeline"
)

func TestStopsThatWouldOverlapMerge(t *testing.T) {
	t.Parallel()
	xs := []float64{100, 100, 114, 115, 300, 486, 490}
	want := []notch{
		{timeline.Items{First: 1, Last: 3}, 100},
		{timeline.Items{First: 4, Last: 4}, 115},
		{timeline.Items{First: 5, Last: 5}, 300},
		{timeline.Items{First: 6, Last: 7}, 486},
	}
	require.Equal(t, want, layOutNotches(len(xs), func(i int) float64 { return xs[i] }))
}
