package stage

import (
	"cmp"
	"slices"

	"glassraft/core"
	"glassraft/core/view"
)

// partition says how cut links divide the cluster. The zero value is a network that is not divided.
type partition struct {
	groups     int                      // the number of groups; 0 if the network is not divided
	lastWalled int                      // the highest ID that the walls apply to; later nodes are latecomers
	groupOf    [core.NodesMax + 1]uint8 // by node ID, the index of the node's group in Plan.Groups
}

// newPartition finds the groups in a frame. latecomers is the number of nodes that were added while links were cut,
// which are the newest nodes. They are left out as long as none of their own links is cut, because they would connect
// all the groups into one.
func newPartition(f *view.Frame, latecomers int) (d partition) {
	if len(f.Links) == 0 {
		return d
	}
	walled := len(f.Nodes)
	for ; latecomers > 0 && !hasCut(f, core.NodeID(walled)); latecomers-- {
		walled--
	}
	groups := groupsOf(f, walled)
	if len(groups) < 2 {
		return d
	}
	d.groups, d.lastWalled = len(groups), walled
	for i, group := range groups {
		for _, id := range group {
			d.groupOf[id] = uint8(i)
		}
	}
	for id := walled + 1; id <= len(f.Nodes); id++ {
		d.groupOf[id] = d.groupOf[walled] // Seat a latecomer with its neighbour, so that no node changes seats.
	}
	return d
}

// sizes returns the number of nodes in each group.
func (d partition) sizes(count int) []int {
	sizes := make([]int, max(d.groups, 1))
	for _, group := range d.groupOf[1 : count+1] {
		sizes[group]++
	}
	return sizes
}

// seating returns the nodes in the order of their seats. They are ordered by ID if that keeps each group together.
// Otherwise they are sorted by group, and the ring is rotated so that as many nodes as possible keep their seats.
func (d partition) seating(count int) []core.NodeID {
	order := make([]core.NodeID, count)
	for seat := range order {
		order[seat] = core.NodeID(seat + 1)
	}
	if len(d.groupStarts(order)) <= d.groups {
		return order
	}
	d.sortByGroup(order)
	best, mostKept := order, -1
	for turn := range order {
		turned, kept := slices.Concat(order[turn:], order[:turn]), 0
		for seat, id := range turned {
			if int(id) == seat+1 {
				kept++
			}
		}
		if kept > mostKept {
			best, mostKept = turned, kept
		}
	}
	return best
}

// rowOrder returns the nodes in the order of their rows. They are ordered by ID, unless that would scatter more than
// one group, in which case they are sorted by group. For a single scattered group, see Plan.IsWalledIn.
func (d partition) rowOrder(count int) []core.NodeID {
	order := partition{}.seating(count)
	if len(d.scatteredGroups(order)) > 1 {
		d.sortByGroup(order)
	}
	return order
}

// scatteredGroups returns the groups whose rows are not contiguous.
func (d partition) scatteredGroups(order []core.NodeID) (groups []uint8) {
	var seen [core.NodesMax]bool
	for row, id := range order {
		group := d.groupOf[id]
		reappears := seen[group] && d.groupOf[order[row-1]] != group
		if reappears && !slices.Contains(groups, group) {
			groups = append(groups, group)
		}
		seen[group] = true
	}
	return groups
}

func (d partition) sortByGroup(order []core.NodeID) {
	slices.SortStableFunc(order, func(a, b core.NodeID) int { return cmp.Compare(d.groupOf[a], d.groupOf[b]) })
}

// groupStarts returns the seats whose node is in a different group from the node on the previous seat.
func (d partition) groupStarts(seating []core.NodeID) (seats []int) {
	for seat, id := range seating {
		if d.groupOf[id] != d.groupOf[seating[(seat+len(seating)-1)%len(seating)]] {
			seats = append(seats, seat)
		}
	}
	return seats
}
