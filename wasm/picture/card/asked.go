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

// topics maps each kind of decision to its keyword in the "card" command (see script.Card).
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

// isBest reports whether a decision is of the asked kind and can end the search. A routine decision, such as accepting
// a heartbeat, is usually only a fallback.
func (s Scope) isBest(d decided) bool {
	return s.isAsked(d) && !d.Routine || s.asksForFollowersCommit(d)
}

func (s Scope) asksForFollowersCommit(d decided) bool {
	return s.Topic == topics[view.DecideCommit] && d.Committed > 0
}

// batchSize is the number of events that findAsked replays at a time.
const batchSize = 100

// findAsked returns the decision that a scope asks for, or the zero value. It searches backwards in batches, to the
// start of the run if necessary, so that any number of heartbeats may follow the decision. frame is the frame at the
// scope's end. findAsked moves the history, and doesn't move it back.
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

// withDecider returns a copy of a decision in which the check with a number, counted from 1, is marked as the deciding
// one. If there is no such check, it returns d.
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

// mayDecide reports whether an event may have the asked decision. It saves capturing two frames for each of the many
// ticks, heartbeats and followers' writes.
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
