package stop

import (
	"slices"

	"glassraft/core"
	"glassraft/core/history"
)

// overdueAfter is a little longer than the time after which the story reports a request as unanswered.
const overdueAfter = 1100 * core.Millisecond

// IsAtRest reports whether there will be no more stops until the user acts. If in doubt, it returns false. The caller
// must ensure that no random faults are being injected. since is a time after which the run has had no stop.
func IsAtRest(h *history.History, since core.Time) bool {
	f := fold{state: *stateAt(h, h.At()), cluster: h.Cluster()}
	isActive := func(c *core.Client) bool { _, is := c.Due(); return is }
	if f.mainChange != nil || f.deferred != nil || slices.ContainsFunc(f.cluster.Clients(), isActive) {
		return false
	}
	quiet := f.cluster.Now() - since
	if quiet <= 0 {
		return false
	}
	for _, n := range f.cluster.Nodes() {
		if !f.isNodeAtRest(n, quiet) {
			return false
		}
	}
	// A slow message may still cause a change. A heartbeat needs two round trips to do so, or four one-way trips.
	return !f.awaitsMessage(core.Never, func(m *core.Message) bool { return 4*(m.Due-m.Sent) > quiet })
}

// isNodeAtRest reports whether a node will cause no more stops, given that there has been none for the duration quiet.
func (f *fold) isNodeAtRest(n *core.Node, quiet core.Time) bool {
	write, apply := n.NextOperations()
	if write != nil && write.Due < core.Never || apply != nil {
		return false
	}
	for range n.Waiting() {
		if quiet < overdueAfter {
			return false
		}
	}
	timer, runs := n.Timer()
	timeout := core.Time(timer.Total) * n.TickLength()
	switch {
	case !runs:
		return true
	case quiet <= max(timeout, 2*core.Time(n.Options().ElectionTick)*n.TickLength()): // CheckQuorum takes two timeouts.
		return false
	case n.IsLeader():
		return f.hasSteadyLinks(n)
	}
	leader, follows := n.Leader()
	if !follows {
		return true // It has timed out without campaigning.
	}
	link, _, _ := f.cluster.Link(core.LinkID{From: leader, To: n.ID()})
	interval := core.Time(f.node(leader).Options().HeartbeatTick) * f.node(leader).TickLength()
	return interval+link.LatencyMax-link.LatencyMin < timeout
}

// hasSteadyLinks reports whether a leader's working links are free of random loss and of delays that could cause a
// timeout, in both directions.
func (f *fold) hasSteadyLinks(leader *core.Node) bool {
	options := leader.Options()
	slack := core.Time(options.ElectionTick-options.HeartbeatTick) * leader.TickLength()
	for _, n := range f.cluster.Nodes() {
		if !n.Up() {
			continue
		}
		var jitter core.Time // of a round trip
		for _, id := range []core.LinkID{{From: leader.ID(), To: n.ID()}, {From: n.ID(), To: leader.ID()}} {
			link, isCut, err := f.cluster.Link(id)
			isErratic := link.Loss > 0 || link.Reorder > 0 || link.LongTail
			jitter += link.LatencyMax - link.LatencyMin
			mayMissCheck := options.CheckQuorum && jitter >= slack
			delivers := err == nil && !isCut && link.Loss < 1000
			if delivers && (isErratic || mayMissCheck) {
				return false
			}
		}
	}
	return true
}
