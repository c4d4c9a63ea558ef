package card

import (
	"cmp"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
)

// quietStops returns the stops of a stretch that has no news: the followers that learn of a commit and the latest write of a client,
// or else the latest write that a disk has finished, or else the time that passes.
func (s *Stretch) quietStops(h *history.History, scope Scope, skipped int) (stops []Stop) {
	for _, d := range s.decisions {
		if scope.WithLogs && d.Committed > 0 && h.Depth(d.event) > skipped {
			stops = append(stops, stopOf(d))
		}
	}
	var saved *Stop
	var arrived []history.Mark
	start := scope.To
	for ; h.Depth(start) > skipped; start = h.Parent(start) {
		mark := h.Mark(start)
		if mark.Kind == core.KindDeliver && !mark.Lost {
			arrived = append(arrived, mark)
		}
		if mark.Kind == core.KindAppendThread && saved == nil {
			saved = &Stop{Label: say.Fill("{node}’s disk finishes a write", mark.Node), Term: mark.Term, Event: start}
		}
	}
	if write, has := latestWrite(h, skipped, scope.To); has {
		stops = append(stops, write)
		slices.SortFunc(stops, func(a, b Stop) int { return cmp.Compare(h.Depth(a.Event), h.Depth(b.Event)) })
	}
	if len(stops) == 0 && skipped > 0 && saved != nil && !slices.ContainsFunc(arrived, isHeartbeat) {
		return []Stop{*saved}
	}
	if len(stops) > 0 || skipped == 0 || h.Time(scope.To)-h.Time(start) < core.Millisecond {
		return stops
	}
	stop := laterStop(h, start, scope.To)
	stop.Cause = s.describeQuiet(arrived)
	return []Stop{stop}
}

func isHeartbeat(m history.Mark) bool { return m.MsgType == raftpb.MsgHeartbeat }

// latestWrite returns a stop for a client's latest write up to an event. It leaves out the first skipped events of the run.
func latestWrite(h *history.History, skipped int, to history.EventID) (Stop, bool) {
	for id := to; h.Depth(id) > skipped; id = h.Parent(id) {
		if e, writes := h.Event(id).(core.Propose); writes {
			return Stop{Label: say.Fill("A client sends “{request}” to {node}", say.Verbatim(e.Request), e.Node), Event: id}, true
		}
	}
	return Stop{}, false
}

// describeQuiet says what goes on while time passes, given the messages that have arrived. It returns "" if that is hard to say.
func (s *Stretch) describeQuiet(arrived []history.Mark) say.Text {
	_, hasLeader := s.end.Leader()
	switch {
	case !hasLeader:
		return "no leader sends heartbeats, so the election timers run down"
	case slices.ContainsFunc(arrived, isHeartbeat):
		return "each heartbeat restarts a follower’s election timer"
	case len(arrived) > 0 && !slices.ContainsFunc(arrived, func(m history.Mark) bool { return !m.Response }):
		return "only the remaining responses arrive"
	}
	return ""
}
