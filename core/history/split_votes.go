package history

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/votes"
)

// splitVote records the event at which a term's election ended in a split vote.
type splitVote struct {
	event EventID
	term  core.Term
}

// detectSplitVote marks the event at which a term's last candidate gives up, if that term's
// votes were split. It is called when the cluster has done the event, but h.at is still the
// position before it.
func (h *History) detectSplitVote(event EventID, mark *Mark) {
	if id, term := votes.DetectSplit(h.cluster, h.effects, h.isContested); id != 0 {
		mark.addMilestone(id, VotesSplit)
		h.splitVotes = append(h.splitVotes, splitVote{event, term})
	}
}

// isInPast reports whether an event is on the path from Start to the current position.
func (h *History) isInPast(id EventID) bool {
	depth := h.tree[id].depth
	return depth <= h.tree[h.at].depth && h.Line()[depth-1] == id
}

// isContested reports whether at least two nodes campaigned in a term before the current
// position, none became its leader, and no split is marked for it yet.
func (h *History) isContested(term core.Term) bool {
	if slices.ContainsFunc(h.splitVotes, func(s splitVote) bool { return s.term == term && h.isInPast(s.event) }) {
		return false
	}
	previous, contested := core.NodeID(0), false
	for _, id := range h.elections[term] {
		if !h.isInPast(id) {
			continue
		}
		mark := h.marks.at(id)
		if mark.Role == core.Leader {
			return false
		}
		contested = contested || previous != 0 && previous != mark.Node
		previous = mark.Node
	}
	return contested
}

// isElectionStep reports whether the node started to campaign or to lead.
func (m Mark) isElectionStep() bool {
	return (m.Role == core.Candidate || m.Role == core.Leader) && m.Milestones&(RoleChanged|TermChanged) != 0
}
