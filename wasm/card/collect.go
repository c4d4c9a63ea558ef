package card

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
)

// These limit one search for decisions: the events that it looks at, and those among them that it replays.
const eventsMax, replaysMax = 5000, 100

// collect returns the newest decisions of a scope up to the current event, to which the history then returns. If a lesson asks
// for a card, it searches further and further back until it has the best one. frame is any recent one.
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
		if scope.Node == 0 || end == history.Start || slices.ContainsFunc(older, scope.isBest) {
			return list, h.Seek(at)
		}
	}
}

// candidates returns the newest events up to end that may hold a decision, the oldest first, and the event before those that it saw.
func candidates(h *history.History, scope Scope, end history.EventID) (events []history.EventID, rest history.EventID) {
	first := max(h.Depth(end)-eventsMax, 0) // After "again", scope.From is on another branch.
	for rest = end; rest != scope.From && h.Depth(rest) > first && len(events) < replaysMax; rest = h.Parent(rest) {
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
