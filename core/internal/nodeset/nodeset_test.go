package nodeset_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
)

func TestSetHasExactlyItsNodes(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name string
		set  nodeset.Set
		want []core.NodeID
	}{
		{"empty", nodeset.Of(), nil},
		{"sorted, without duplicates", nodeset.Of(core.NodesMax, 3, 1, 3), []core.NodeID{1, 3, core.NodesMax}},
		{"invalid ids", nodeset.Of(0, 2, core.NodesMax+1, 1<<40), []core.NodeID{2}},
		{"up to none", nodeset.UpTo(0), nil},
		{"up to three", nodeset.UpTo(3), []core.NodeID{1, 2, 3}},
		{"without", nodeset.UpTo(3).Without(2).Without(7), []core.NodeID{1, 3}},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			require.Equal(t, test.want, test.set.IDs())
			require.Equal(t, len(test.want), test.set.Len())
			var found []core.NodeID
			for id := range core.NodeID(70) {
				if test.set.Has(id) {
					found = append(found, id)
				}
			}
			require.Equal(t, test.want, found)
		})
	}
}

func TestAllCanStopAndStartAgain(t *testing.T) {
	t.Parallel()
	all := nodeset.Of(2, 5).All()
	var seen []core.NodeID
	for range 2 {
		for id := range all {
			seen = append(seen, id)
			break
		}
	}
	require.Equal(t, []core.NodeID{2, 2}, seen)
}
