package history

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/votes"
)

// split is an event at which the votes of a term turned out to be split.
type split struct {
	event EventID
	term  core.Term
}

// splitVotes marks the event at which a term's last candidate gives up, if that
// term's votes were split. It is called when the cluster has done the event, but h.at
// is still the place before it.
func (h *History) splitVotes(event EventID, mark *Mark) {
	if id, term := votes.Split(h.cluster, h.effects, h.contested); id != 0 {
		mark.on(id, VotesSplit)
		h.splits = append(h.splits, split{event, term})
	}
}

// passed reports whether an event is on the way to the current place.
func (h *History) passed(id EventID) bool {
	depth := h.places[id].depth
	return depth <= h.places[h.at].depth && h.Line()[depth-1] == id
}

// contested reports whether at least two nodes campaigned in a term before the
// current place, none became its leader, and no split is marked for it yet.
func (h *History) contested(term core.Term) bool {
	if slices.ContainsFunc(h.splits, func(s split) bool { return s.term == term && h.passed(s.event) }) {
		return false
	}
	first, others := core.NodeID(0), false
	for _, id := range h.elections[term] {
		if !h.passed(id) {
			continue
		}
		mark := h.marks.at(id)
		if mark.Role == core.Leader {
			return false
		}
		others = others || first != 0 && first != mark.Node
		first = mark.Node
	}
	return others
}

// elects reports whether the node started to campaign or to lead.
func (m Mark) elects() bool {
	return (m.Role == core.Candidate || m.Role == core.Leader) && m.Milestones&(RoleChanged|TermChanged) != 0
}
