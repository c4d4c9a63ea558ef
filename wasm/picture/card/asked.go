package card

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
	"glassraft/wasm/app/session"
)

// This file finds the decision that a lesson asks for with the command "card".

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

// batchSize is the number of events that are replayed before the search looks whether it has a card.
const batchSize = 100

// findAsked returns the decision that a scope asks for, or the zero value, and leaves the history anywhere. It searches further and
// further back, so that heartbeats can't push the card out of sight. frame is the one at the scope's end.
func findAsked(h *history.History, scope Scope, frame *view.Frame) (routine decided, err error) {
	for end := scope.To; end != history.Start; {
		var events []history.EventID
		for ; end != history.Start && len(events) < batchSize; end = h.Parent(end) {
			if mayDecide(h, end, scope) {
				events = append(events, end)
			}
		}
		slices.Reverse(events)
		list, err := replay(h, events, frame)
		if err != nil {
			return decided{}, err
		}
		for _, d := range slices.Backward(list) {
			switch {
			case d.Node != scope.Node, !scope.isAsked(d):
			case scope.isBest(d):
				return d, nil
			case routine.Decision == nil:
				routine = d
			}
		}
	}
	return routine, nil
}

// withDecider returns a copy of a decision that points out the check with a number. Without such a check, it returns d.
func withDecider(d *view.Decision, number int) *view.Decision {
	if d == nil || number < 1 || number > len(d.Checks) {
		return d
	}
	pointed := *d
	pointed.Checks = slices.Clone(d.Checks)
	for i := range pointed.Checks {
		pointed.Checks[i].Decides = i+1 == number
	}
	return &pointed
}

// replay returns the decisions of some events.
func replay(h *history.History, events []history.EventID, frame *view.Frame) (list []decided, err error) {
	for _, id := range events {
		before, err := session.FrameBefore(h, id, frame)
		if err != nil {
			return nil, err
		}
		frame = view.CaptureAfter(before, h.Cluster())
		if d := decideCurrent(h, before, frame); d.Decision != nil {
			list = append(list, d)
		}
	}
	return list, nil
}

// mayDecide reports whether an event is worth two frames. Most events of a step are ticks, heartbeats and the work of followers.
func mayDecide(h *history.History, id history.EventID, scope Scope) bool {
	mark := h.Mark(id)
	wants := func(kind view.DecisionKind) bool { return scope.Topic == "" || scope.Topic == topics[kind] }
	switch {
	case mark.Node != scope.Node || h.Silent(id):
		return false
	case mark.IsTurningPoint():
		return true
	case mark.Kind == core.KindTick:
		return mark.Role == core.Leader && wants(view.DecideQuorum)
	case mark.Kind != core.KindDeliver:
		return mark.Role != core.Follower || scope.Topic == topics[view.DecideApply]
	case mark.MsgType == raftpb.MsgHeartbeat:
		return scope.Topic == topics[view.DecideHeartbeat] || mark.Milestones.Has(history.CommitAdvanced)
	case mark.MsgType == raftpb.MsgHeartbeatResp:
		mayAct := wants(view.DecideRead) || wants(view.DecideSendSnapshot)
		return mark.Role == core.Leader && mayAct || scope.Topic == topics[view.DecideStale]
	}
	return true
}
