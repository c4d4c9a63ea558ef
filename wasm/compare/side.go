package compare

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/schedule"
)

// side is one run while it grows. It keeps no past, which makes it much quicker than a history.
type side struct {
	cluster *core.Cluster
	checker core.Observer
	tally   *tally
	watch   func() error

	isRecording bool
	recorded    []core.Event
}

// watchInterval is the number of events between two calls of a Watch, which may cost more than an event.
const watchInterval = 32

// eventsMax limits the events of a side, so that both fit into a history with room to spare. It also ends a run that
// produces events forever without any time passing, as a broken Raft can.
const eventsMax = history.EventsMax / 4

// do adds an event to the side.
func (s *side) do(e core.Event) error {
	refusal, err := s.try(e)
	if err != nil {
		return err
	}
	return refusal
}

// try is like do, but tells the cluster's refusal of the event apart from an error that ends the comparison.
func (s *side) try(e core.Event) (refusal, err error) {
	if s.cluster.Events() >= eventsMax {
		return nil, say.Error("the run is too long to compare")
	}
	effects, refusal := s.cluster.Do(e)
	if refusal != nil {
		return refusal, nil
	}
	s.checker.Observe(s.cluster, e, effects)
	s.tally.observe(s.cluster, e, effects)
	if s.isRecording {
		s.recorded = append(s.recorded, e)
	}
	if s.tally.events%watchInterval != 0 {
		return nil, nil
	}
	return nil, s.watch()
}

// runUntil does the scheduled events that are due before a time.
func (s *side) runUntil(end core.Time) error {
	for {
		e, ok := schedule.Next(s.cluster)
		if !ok || schedule.Due(s.cluster, e) >= end {
			return nil
		}
		if err := s.do(e); err != nil {
			return err
		}
	}
}

// waitUntil moves the cluster's time on to end. Nothing may be due before then.
func (s *side) waitUntil(end core.Time) error {
	if s.cluster.Now() >= end {
		return nil
	}
	return s.do(core.Wait{Until: end})
}

// runOut ends the side at a time.
func (s *side) runOut(end core.Time) error {
	if err := s.runUntil(end); err != nil {
		return err
	}
	return s.waitUntil(end)
}

// busyUntil returns the time of the latest change, or that of the last piece of work under way if that is later.
// Heartbeats and timers aren't work, because they never end. Nor does the clients' work, so with clients, only an outage
// or a backlog counts, once it has lasted for an election timeout.
func (s *side) busyUntil() core.Time {
	until, now := s.tally.lastChange, s.cluster.Now()
	if len(s.cluster.Clients()) > 0 {
		isLasting := func(w stopwatch) bool { return w.isRunning && now-w.since > s.tally.longestTimeout }
		return either(isLasting(s.tally.requests.outage) || slices.ContainsFunc(s.tally.backlog.behind[:], isLasting), now, until)
	}
	for _, choice := range schedule.Enabled(s.cluster) {
		m, err := s.cluster.Message(core.MessageOf(choice.Event))
		if choice.Event.Kind() != core.KindTick && (err != nil || !isHeartbeat(m)) {
			until = max(until, choice.Due)
		}
	}
	return until
}

// isHeartbeat reports whether a message is a heartbeat or its response, and doesn't serve to confirm a read.
func isHeartbeat(m *core.Message) bool {
	kind := m.Raft.GetType()
	return (kind == raftpb.MsgHeartbeat || kind == raftpb.MsgHeartbeatResp) && len(m.Raft.GetContext()) == 0
}
