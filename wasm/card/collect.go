package card

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
)

// batchSize is the number of events that are replayed before the search looks whether it has a card.
const batchSize = 100

// collect returns the newest decisions of a scope up to the current event, to which the history then returns. It searches further
// and further back until it has a card, so that heartbeats can't push that out of sight. frame is the one that the page shows.
func collect(h *history.History, scope Scope, frame *view.Frame) (list []decided, err error) {
	at := h.At()
	for end := at; ; {
		var events []history.EventID
		events, end = candidates(h, scope, end)
		older, err := replay(h, events, frame)
		if err != nil {
			return nil, err
		}
		list = append(older, list...)
		found := choose(list, scope, frame)
		hasCard := found.Decision != nil && (scope.Node == 0 || scope.isBest(found))
		if hasCard || end == scope.From || end == history.Start {
			return list, h.Seek(at)
		}
	}
}

// candidates returns the newest events up to end that may hold a decision, the oldest first, and the event before those that it saw.
func candidates(h *history.History, scope Scope, end history.EventID) (events []history.EventID, rest history.EventID) {
	// After "again", scope.From is on another branch, and the search ends at the start.
	for rest = end; rest != scope.From && rest != history.Start && len(events) < batchSize; rest = h.Parent(rest) {
		if mayDecide(h, rest, scope) {
			events = append(events, rest)
		}
	}
	slices.Reverse(events)
	return events, rest
}

// replay returns the decisions of some events.
func replay(h *history.History, events []history.EventID, frame *view.Frame) (list []decided, err error) {
	for _, id := range events {
		if err := h.Seek(h.Parent(id)); err != nil {
			return nil, err
		}
		before := view.CaptureAfter(frame, h.Cluster())
		if err := h.Seek(id); err != nil {
			return nil, err
		}
		frame = view.CaptureAfter(before, h.Cluster())
		if d := view.Decide(h.Event(id), h.Effects(), before, frame); d != nil {
			list = append(list, newDecided(d, id, frame))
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
		return mark.Role != core.Follower
	case mark.MsgType == raftpb.MsgHeartbeat:
		return scope.Topic == topics[view.DecideHeartbeat] || mark.Milestones.Has(history.CommitAdvanced)
	case mark.MsgType == raftpb.MsgHeartbeatResp:
		mayAct := wants(view.DecideRead) || wants(view.DecideSendSnapshot)
		return mark.Role == core.Leader && mayAct || scope.Topic == topics[view.DecideStale]
	}
	return true
}
