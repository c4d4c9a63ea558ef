package card

import (
	"slices"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/lesson/mention"
)

// topics has the word of script.Card for each kind of decision.
var topics = map[view.DecisionKind]string{
	view.DecideVote:            "vote",
	view.DecidePreVote:         "pre-vote",
	view.DecideHeartbeat:       "term",
	view.DecideStale:           "term",
	view.DecideNewTerm:         "term",
	view.DecideElection:        "election",
	view.DecidePreElection:     "election",
	view.DecideAppend:          "append",
	view.DecideCommit:          "commit",
	view.DecideApply:           "apply",
	view.DecideRead:            "read",
	view.DecideSendSnapshot:    "snapshot",
	view.DecideInstallSnapshot: "snapshot",
	view.DecideQuorum:          "quorum",
	view.DecideProposal:        "request",
	view.DecideChange:          "request",
	view.DecideTakeOver:        "take-over",
}

// isAsked reports whether a decision is of the kind that a lesson asks for.
func (s Scope) isAsked(d decided) bool {
	return s.Topic == "" || topics[d.Kind] == s.Topic || s.asksForFollowersCommit(d)
}

// isBest reports whether a lesson asks for a decision, and no older one can be better.
func (s Scope) isBest(d decided) bool {
	return s.isAsked(d) && !d.Routine || s.asksForFollowersCommit(d)
}

func (s Scope) asksForFollowersCommit(d decided) bool {
	return s.Topic == topics[view.DecideCommit] && d.Committed > 0
}

// isNews reports whether a decision may get a card without being asked for.
func (s Scope) isNews(d decided) bool {
	needsLogs := d.Kind == view.DecideAppend || d.Kind == view.DecideCommit
	return !d.Routine && (s.WithLogs || !needsLogs)
}

// choose returns the decision for the card, or the zero value if no decision fits. f is the frame at the scope's end.
func choose(all []decided, scope Scope, f *view.Frame) decided {
	if scope.Node != 0 {
		own := slices.DeleteFunc(slices.Clone(all), func(d decided) bool { return d.Node != scope.Node })
		return firstFound(newest(own, scope.isBest), newest(own, scope.isAsked))
	}

	list := slices.DeleteFunc(slices.Clone(all), func(d decided) bool { return !scope.isNews(d) || !f.Nodes[d.Node-1].Up })
	latest := newest(list, func(decided) bool { return true })
	named, _ := mention.Names(scope.Text, f)
	if len(named) == 0 {
		return latest
	}
	return newestOfFirst(list, named)
}

// newestOfFirst returns the newest decision of the first of some nodes that has made one.
func newestOfFirst(list []decided, nodes []core.NodeID) decided {
	for _, id := range nodes {
		if d := newest(list, func(d decided) bool { return d.Node == id }); d.Decision != nil {
			return d
		}
	}
	return decided{}
}

func newest(list []decided, matches func(decided) bool) decided {
	for _, d := range slices.Backward(list) {
		if matches(d) {
			return d
		}
	}
	return decided{}
}

func firstFound(preferred, other decided) decided {
	if preferred.Decision != nil {
		return preferred
	}
	return other
}
