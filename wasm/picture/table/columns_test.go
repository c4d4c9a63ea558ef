package table_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/picture/table"
)

// Entries that only snapshots cover take one column, wherever they are in the log.
func TestSnapshotsFoldTheLogs(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name string
		logs [][2]core.Index // for each node: the last compacted index, and the last index
		want string          // the columns, and the one after them
	}{
		{"no entry", [][2]core.Index{{0, 0}}, "1"},
		{"no snapshot", [][2]core.Index{{0, 3}, {0, 2}}, "1 2 3 4"},
		{"another node has the entries", [][2]core.Index{{3, 4}, {0, 4}}, "1 2 3 4 5"},
		{"nobody has the first ones", [][2]core.Index{{3, 5}, {4, 5}}, "1-3 4 5 6"},
		{"one index needs no fold", [][2]core.Index{{1, 2}, {1, 2}}, "1 2 3"},
		{"a node that is behind", [][2]core.Index{{7, 8}, {0, 2}, {6, 8}}, "1 2 3-6 7 8 9"},
		{"behind, and compacted", [][2]core.Index{{7, 8}, {2, 3}, {9, 9}}, "1-2 3 4-7 8 9 10"},
		{"nothing but snapshots", [][2]core.Index{{5, 5}, {5, 5}}, "1-5 6"},
		{"an empty log", [][2]core.Index{{5, 6}, {0, 0}, {2, 2}}, "1-5 6 7"},
	} {
		f := &view.Frame{}
		for _, l := range row.logs {
			log := view.Log{Compacted: core.LogID{Index: l[0], Term: 1}}
			for i := l[0] + 1; i <= l[1]; i++ {
				log.Entries = append(log.Entries, view.Entry{ID: core.LogID{Index: i, Term: 1}})
			}
			f.Nodes = append(f.Nodes, view.Node{Log: log})
		}
		table := table.NewColumns(f)
		var got []string
		for number := core.Index(1); number <= table.Count+1; number++ {
			c := table.Column(number)
			for i := c.First; i <= c.Last; i++ {
				require.Equal(t, number, table.Number(i), "%s: index %d", row.name, i)
			}
			if c.IsFolded() {
				got = append(got, fmt.Sprintf("%d-%d", c.First, c.Last))
			} else {
				got = append(got, fmt.Sprint(c.First))
			}
		}
		require.Equal(t, row.want, strings.Join(got, " "), row.name)
	}
}
