package stage

import (
	"slices"

	"glassraft/core"
	"glassraft/core/view"
)

// Groups returns the parts into which cut links divide the cluster: no message can pass between two of them, in either
// direction. The groups and their nodes are sorted by id. A network that is not divided has one group.
func Groups(f *view.Frame) [][]core.NodeID {
	var cut [core.NodesMax + 1][core.NodesMax + 1]bool
	for _, l := range f.Links {
		cut[l.From][l.To] = l.Cut
	}
	var groups [][]core.NodeID
	var grouped [core.NodesMax + 1]bool
	for first := core.NodeID(1); int(first) <= len(f.Nodes); first++ {
		if grouped[first] {
			continue
		}
		group := []core.NodeID{first}
		grouped[first] = true
		for i := 0; i < len(group); i++ {
			for other := first; int(other) <= len(f.Nodes); other++ {
				if !grouped[other] && !(cut[group[i]][other] && cut[other][group[i]]) {
					group, grouped[other] = append(group, other), true
				}
			}
		}
		slices.Sort(group)
		groups = append(groups, group)
	}
	return groups
}
