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
		if step%2 == 0 {
			lists, want = append(lists, l.append(new(step))), append(want, append(slices.Clip(s), step))
			continue
		}
		i := max(len(s)-1-int(core.Draw(1, 0, uint64(step), 0)%5), 0)
		lists, want = append(lists, l.replace(i, step)), append(want, slices.Replace(slices.Clone(s), i, i+1, step))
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
