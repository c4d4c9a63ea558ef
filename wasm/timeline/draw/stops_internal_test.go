package draw

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNumbersOnTheStripNeverTouch(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		width, xs := 60+r.Float64()*1500, make([]float64, r.IntN([]int{4, 30, 1500}[r.IntN(3)]))
		moments := 1 + r.IntN(300) // With few moments, many items share one.
		for i := range xs {
			xs[i] = StripMargin + (width-2*StripMargin)*float64(r.IntN(moments+1))/float64(moments)
		}
		slices.Sort(xs)
		current := r.IntN(len(xs) + 1)
		list := layOutNumbers(len(xs), current, width, func(i int) float64 { return xs[i] })
		previous, edge := 0, 0.0
		for _, n := range list {
			if n.number <= previous || n.x-n.halfWidth() < edge || n.x+n.halfWidth() > width+1e-9 {
				t.Fatalf("%v is out of place in %v, %v wide", n, list, width)
			}
			previous, edge = n.number, n.x+n.halfWidth()
		}
		require.Equal(t, current > 0, slices.ContainsFunc(list, func(n stripNumber) bool { return n.number == current }))
	}
}

func TestNumbersOfOneMomentStandSideBySide(t *testing.T) {
	t.Parallel()
	xs := []float64{100, 100, 300, 486, 486}
	want := []stripNumber{{1, 100}, {2, 122}, {3, 300}, {4, 467}, {5, 489}}
	require.Equal(t, want, layOutNumbers(len(xs), 0, 500, func(i int) float64 { return xs[i] }))
}
