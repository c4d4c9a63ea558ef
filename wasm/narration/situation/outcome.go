package situation

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
)

// This file says what an action under steady load has achieved: which nodes have caught up, and what the majority is.

// describeOutcome returns the start of the headline, a sentence about the majority for its end, and the node that the
// action has added as a voter, or 0.
func (a latestAction) describeOutcome(run Run) (outcome, quorum say.Text, newVoter core.NodeID) {
	h, text, isAboutArrivals := run.History, a.text, true
	var arrivals []core.NodeID
	switch kind := h.Mark(h.Line()[a.first-1]).Kind; {
	case kind == core.KindRestart, kind == core.KindResume:
		for _, event := range h.Line()[a.first-1 : a.last] {
			if m := h.Mark(event); m.Kind == kind {
				arrivals = append(arrivals, m.Node)
			}
		}
	case kind == core.KindProposeConfChange && a.changes != nil:
		before, after := view.Membership(a.changes[len(a.changes)-1].Change.Before), view.Membership(a.changes[0].Change.After)
		arrivals = filter(members(after), func(id core.NodeID) bool { return !slices.Contains(members(before), id) })
		if added := filter(arrivals, func(id core.NodeID) bool { return isVoter(after, id) }); added != nil {
			newVoter = added[0]
		}
		// The steps of a joint change don't say who has come or gone, so the request has to.
		isSimple := len(a.changes) == 1 && len(before.Outgoing)+len(after.Outgoing) == 0
		if isSimple {
			text = a.changes[0].Text
		}
		isAboutArrivals = isSimple && h.Cluster().IsSound() // Otherwise the text ends with "according to S1".
		f := &facts{Run: run}
		quorum = say.Fill("A majority is now {majority}.", f.majority(after))
		if f.majority(after) == f.majority(before) {
			quorum = say.Fill("A majority is still {majority}.", f.majority(after))
		}
	}
	clauses := []say.Text{text}
	switch isBehind := func(id core.NodeID) bool { return !run.hasCaughtUp(id) }; {
	case arrivals == nil, slices.ContainsFunc(arrivals, isBehind):
	case isAboutArrivals:
		// Translators: {action} is, for example, "S3 restarted" or "S4 became a voter".
		clauses[0] = say.Fill("{action} and caught up", text)
	default:
		clauses = append(clauses, say.Fill("{nodes} caught up", names(arrivals)))
	}
	return sentence(clauses), quorum, newVoter
}

// hasCaughtUp reports whether a node is up, and has caught up with the leader since the latest action.
func (run Run) hasCaughtUp(id core.NodeID) bool {
	n, exists := run.Frame.Node(id)
	return exists && n.Up && run.History.Story(run.History.At()).HasCaughtUp(id)
}

// isReadyToVote reports whether to suggest promoting a learner. With a slow disk, it may fall behind again.
func (run Run) isReadyToVote(id core.NodeID) bool {
	return run.hasCaughtUp(id) && !(&facts{Run: run}).isDiskSlow(id)
}

// warnOfNewVoter says what the simulator's short logs hide about adding an empty voter.
func (f *facts) warnOfNewVoter(id core.NodeID) say.Text {
	if f.members.IsQuorum(func(voter core.NodeID) bool { return voter != id && f.answers(f.leader, voter) }) {
		return say.Fill("In a real cluster, copying the log takes much longer, and {node} couldn’t help to commit until then.", id)
	}
	return say.Fill("Every write needs {node}. In a real cluster, copying the log takes much longer, and all writes would wait for it.", id)
}
