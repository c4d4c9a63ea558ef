package stage

import (
	"slices"

	"glassraft/core"
	"glassraft/core/view"
)

// groupsOf returns the parts into which cut links divide the cluster: no message can pass between two of them, in either
// direction. The groups and their nodes are sorted by id. A network that is not divided has one group. Only the first count
// nodes are considered.
func groupsOf(f *view.Frame, count int) [][]core.NodeID {
	var cut [core.NodesMax + 1][core.NodesMax + 1]bool
	for _, l := range f.Links {
		cut[l.From][l.To] = l.Cut
	}
	var groups [][]core.NodeID
	var grouped [core.NodesMax + 1]bool
	for first := core.NodeID(1); int(first) <= count; first++ {
		if grouped[first] {
			continue
		}
		group := []core.NodeID{first}
		grouped[first] = true
		for i := 0; i < len(group); i++ {
			for other := first; int(other) <= count; other++ {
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

// HasUncutNewest reports whether some links are cut, but none to or from the newest node, which may therefore be a
// latecomer.
func HasUncutNewest(f *view.Frame) bool {
	return countCuts(f) > 0 && !hasCut(f, core.NodeID(len(f.Nodes)))
}

func hasCut(f *view.Frame, id core.NodeID) bool {
	return slices.ContainsFunc(f.Links, func(l view.Link) bool { return l.Cut && (l.From == id || l.To == id) })
}

// Groups returns the groups of the current partition, without latecomers. Each is sorted by ID.
func (p *Plan) Groups() [][]core.NodeID {
	groups := make([][]core.NodeID, p.partition.groups)
	for id := core.NodeID(1); int(id) <= p.partition.lastWalled; id++ {
		groups[p.partition.groupOf[id]] = append(groups[p.partition.groupOf[id]], id)
	}
	return groups
}

// IsLatecomer reports whether a node is a latecomer. It is drawn among one of the groups, but no wall blocks its
// messages.
func (p *Plan) IsLatecomer(id core.NodeID) bool {
	return p.partition.groups > 0 && int(id) > p.partition.lastWalled
}
