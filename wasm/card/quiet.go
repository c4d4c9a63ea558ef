package card

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
)

// quietStops returns the stops of a stretch that has no news: the followers that learn of a commit, or else the time that passes.
func (s *Stretch) quietStops(h *history.History, scope Scope, skipped int) (stops []Stop) {
	for _, d := range s.decisions {
		if scope.WithLogs && d.Committed > 0 && h.Depth(d.event) > skipped {
			stops = append(stops, stopOf(d))
		}
	}
	start, hasHeartbeats := scope.To, false
	for ; h.Depth(start) > skipped; start = h.Parent(start) {
		mark := h.Mark(start)
		hasHeartbeats = hasHeartbeats || mark.Kind == core.KindDeliver && mark.MsgType == raftpb.MsgHeartbeat && !mark.Lost
	}
	if len(stops) > 0 || skipped == 0 || h.Time(scope.To)-h.Time(start) < core.Millisecond {
		return stops
	}
	stop := laterStop(h, start, scope.To)
	if _, hasLeader := s.end.Leader(); !hasLeader {
		stop.Cause = say.Text("no leader sends heartbeats, so the election timers run down")
	} else if hasHeartbeats {
		stop.Cause = say.Text("each heartbeat restarts a follower’s election timer")
	}
	return []Stop{stop}
}
