package timeline_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/internal/pagetest"
)

// The timeline shows each event that cuts or heals links, and, across all pieces, for how
// long links were cut.
func TestTimelineTellsWhenLinksAreCut(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name, script string
		want         string // for each event: whether a link is cut afterwards, and the number of groups
		apart        []string
	}{
		{"a partition", "partition 1 | 2,3", "cut:2", []string{"2-2"}},
		{"those that are not named", "partition 1 | 2\nheal", "cut:3 whole:0", []string{"2-3"}},
		{"a partition that heals", "partition 3\ntick 1\npartition 1,2,3", "cut:2 whole:1", []string{"2-4"}},
		{"links", "cut 1 2\ncut 2 1\nheal 1 2\ntick 1\nheal 2 1\ntick 1\ncut 1 3\ntick 1", "cut:0 cut:0 cut:0 whole:0 cut:0", []string{"2-6", "8-9"}},
		{"a node that comes later", "partition 1 | 2,3\nadd-nodes 1\ncut 1 4\nheal 1 4\nheal", "cut:2 cut:0 cut:0 whole:0", []string{"2-6"}},
		{"pieces", "tick 1\npartition 1\n" + strings.Repeat("tick 2\n", 100) + "heal", "cut:2 whole:0", []string{"3-48", "48-96", "96-104"}},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m := pagetest.Page(t, 3)
			require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 3 voters=(1,2,3)\n"+row.script+"\n"))
			if !m.Timeline.ByEvent {
				m.Timeline.ToggleAxis()
			}
			m.Timeline.ShowAll()
			var cuts, apart []string
			for _, p := range m.Timeline.Pieces() {
				for _, c := range p.Cuts {
					state := "cut"
					if c.Healed {
						state = "whole"
					}
					cuts = append(cuts, fmt.Sprintf("%s:%d", state, len(c.Groups)))
				}
				for _, a := range p.Outages {
					apart = append(apart, fmt.Sprintf("%v-%v", a.From, a.To))
				}
			}
			require.Equal(t, row.want, strings.Join(cuts, " "))
			require.Equal(t, row.apart, apart)
		})
	}
}
