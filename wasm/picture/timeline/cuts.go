package timeline

import (
	"glassraft/core"
	"glassraft/core/history"
)

// Cut describes an event that cut or healed links.
type Cut struct {
	Event  core.Event // Cut, Partition or Heal
	At     float64    // position on the axis
	Index  int
	Healed bool // no link is cut after it
	// Groups are the groups of a partition, in the event's order.
	Groups []history.NodeSet
}

// Outage is an interval of the axis during which some links are cut.
type Outage struct{ From, To float64 }

// applyToLinks applies an event to the links of the nodes.
func applyToLinks(lanes []lane, e core.Event) {
	switch e := e.(type) {
	case core.Cut:
		lanes[e.From-1].cut |= 1 << e.To
	case core.Heal:
		for i := range lanes {
			if e.From == 0 {
				lanes[i].cut = 0
			} else if core.NodeID(i+1) == e.From {
				lanes[i].cut &^= 1 << e.To
			}
		}
	case core.Partition:
		all := history.NodeSet(2<<len(lanes) - 2)
		for _, part := range partitionGroups(e, len(lanes)) {
			for i := range lanes {
				if part.Has(core.NodeID(i + 1)) {
					lanes[i].cut = all &^ part
				}
			}
		}
	}
}

// partitionGroups returns the groups of a partition. The nodes that it does not name form one more group.
func partitionGroups(e core.Partition, nodes int) []history.NodeSet {
	rest := history.NodeSet(2<<nodes - 2)
	var parts []history.NodeSet
	for _, group := range e.Groups {
		part := history.NodeSet(0)
		for _, id := range group {
			part |= 1 << id
		}
		rest &^= part
		parts = append(parts, part)
	}
	if rest != 0 {
		parts = append(parts, rest)
	}
	return parts
}

// allLinksUp reports whether no link is cut.
func allLinksUp(lanes []lane) bool {
	for _, l := range lanes {
		if l.cut != 0 {
			return false
		}
	}
	return true
}

// describeCut returns an event's effect on the links, or false if it has none. lanes holds the nodes' states after the event.
func describeCut(e core.Event, lanes []lane) (Cut, bool) {
	c := Cut{Event: e, Healed: allLinksUp(lanes)}
	switch e := e.(type) {
	case core.Cut, core.Heal:
	case core.Partition:
		c.Groups = partitionGroups(e, len(lanes))
	default:
		return Cut{}, false
	}
	return c, true
}
