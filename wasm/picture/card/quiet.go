package card

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/view"
)

// quietStops returns at most one stop for a step that would otherwise have none. The stop reports a finished disk
// write, or else the time that has passed.
func quietStops(h *history.History, start, to history.EventID, end *view.Frame) []Stop {
	var saved []Stop
	hasHeartbeats := false
	for id := to; id != start; id = h.Parent(id) {
		mark := h.Mark(id)
		if mark.Kind == core.KindAppendThread && saved == nil {
			saved = []Stop{{Label: say.Fill("{node}’s disk finishes a write", mark.Node), Term: mark.Term, Event: id}}
		}
		hasHeartbeats = hasHeartbeats || mark.MsgType == raftpb.MsgHeartbeat && !mark.Lost
	}
	if saved != nil && !hasHeartbeats {
		return saved
	}
	if h.Time(to)-h.Time(start) < core.Millisecond {
		return nil
	}
	later := laterStop(h, start, to)
	later.Cause = describeQuiet(end, hasHeartbeats)
	return []Stop{later}
}

// laterStop returns a stop that only says how much time has passed since an earlier event.
func laterStop(h *history.History, earlier, event history.EventID) Stop {
	// Translators: names the last moment of a lesson's step or of a move, after the moments that have names of their own.
	stop := Stop{Label: say.Text("Afterwards"), Event: event}
	if ms := int64((h.Time(event) - h.Time(earlier)) / core.Millisecond); ms > 0 {
		stop.Label = say.Fill("{time} ms later", ms)
	}
	return stop
}

// describeQuiet says what goes on while time passes without a stop. It returns "" if that is hard to say.
func describeQuiet(end *view.Frame, hasHeartbeats bool) say.Text {
	hasRunningTimer := func(n view.Node) bool { return n.Timer != nil && !n.Paused && !n.Stuck }
	switch _, hasLeader := end.Leader(); {
	case !slices.ContainsFunc(end.Nodes, func(n view.Node) bool { return n.Up }):
		return "No node is running."
	case !hasLeader && slices.ContainsFunc(end.Nodes, hasRunningTimer):
		return "No leader sends heartbeats, so the election timers run down."
	case hasHeartbeats:
		return "Each heartbeat restarts a follower’s election timer."
	}
	return ""
}
