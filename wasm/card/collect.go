package card

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
	"glassraft/wasm/app/session"
)

// batchSize is the number of events that are replayed before the search looks whether it has a card.
const batchSize = 100

// collect returns the newest decisions of a scope, and leaves the history anywhere. It searches further and further back until it
// has a card, so that heartbeats can't push that out of sight. frame is the one at the scope's end.
func collect(h *history.History, scope Scope, frame *view.Frame) (list []decided, err error) {
	skipped := scope.eventsBefore(h)
	limit := skipped
	if scope.Node != 0 {
		limit = 0
	}
	forCard := func(id history.EventID) bool { return mayDecide(h, id, scope) }
	isWanted := func(id history.EventID) bool {
		return forCard(id) || h.Depth(id) > skipped && mayDecide(h, id, Scope{})
	}
	for end := scope.To; ; isWanted = forCard {
		var events []history.EventID
		events, end = candidates(h, end, limit, isWanted)
		older, err := replay(h, events, frame)
		if err != nil {
			return nil, err
		}
		list = append(older, list...)
		found := choose(list, scope, frame)
		hasCard := found.Decision != nil && (scope.Node == 0 || scope.isBest(found))
		if hasCard || h.Depth(end) == limit {
			return list, nil
		}
	}
}

// candidates returns the newest wanted events up to end, the oldest first, and the event before those that it saw. It leaves out
// the first limit events of the run.
func candidates(h *history.History, end history.EventID, limit int, isWanted func(history.EventID) bool) (events []history.EventID, rest history.EventID) {
	for rest = end; h.Depth(rest) > limit && len(events) < batchSize; rest = h.Parent(rest) {
		if isWanted(rest) {
			events = append(events, rest)
		}
	}
	slices.Reverse(events)
	return events, rest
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
	isOfAnother := scope.Node != 0 && mark.Node != scope.Node
	wants := func(kind view.DecisionKind) bool { return scope.Topic == "" || scope.Topic == topics[kind] }
	switch {
	case mark.Node == 0 || isOfAnother || h.Silent(id):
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
