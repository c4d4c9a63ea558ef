package story

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

func TestListsBehaveLikeSlicesAndNeverChange(t *testing.T) {
	lists, want := []*list[int]{nil}, [][]int{{}}
	for step := range 300 {
		l, s := lists[step], want[step]
		i := max(len(s)-int(core.Draw(1, 0, uint64(step), 0)%5), 0)
		count := min(step%2, len(s)-i)
		lists, want = append(lists, l.splice(i, count, step)), append(want, slices.Replace(slices.Clone(s), i, i+count, step))
	}
	for v, l := range lists {
		require.Equal(t, want[v], l.slice())
		for i, value := range want[v] {
			if l.at(i) != value {
				t.Fatalf("list %d has %d at %d, want %d", v, l.at(i), i, value)
			}
		}
	}
}
