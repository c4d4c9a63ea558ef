package challenge

import (
	"slices"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/core/script"
)

// performer turns a move into events. Its loops end because do fails after eventsMax events.
type performer struct {
	challenge *Challenge
	cluster   *core.Cluster
	do        func(core.Event) error
}

// perform applies the events of a move, and then runs the driver steps that aren't left to the player.
func (p performer) perform(action script.Action) error {
	var err error
	switch a := action.(type) {
	case script.Do:
		err = p.do(withoutDelay(a.EventIn(p.cluster)))
	case script.TickTimeout:
		options := p.cluster.Nodes()[a.Node-1].Options()
		ticks := options.HeartbeatTick
		if a.Election {
			ticks = options.ElectionTick
		}
		err = p.do(core.Tick{Node: a.Node, Count: ticks})
	case script.RunFor:
		scheduler := schedule.Options{EndlessBacklogs: p.challenge.Meanings().UpTo(script.Meanings17)}
		_, err = scheduler.RunFor(p.cluster, p.do, a.Time, eventsMax)
	case script.Stabilize:
		err = p.stabilize(a.Nodes)
	}
	if err != nil {
		return err
	}
	return p.settle(func(e core.Event) bool { return !p.challenge.isManualStep(e.Kind(), core.NodeOf(e)) })
}

// withoutDelay makes a step of the append or apply thread finish immediately, without advancing the clock.
func withoutDelay(e core.Event) core.Event {
	switch e := e.(type) {
	case core.AppendThread:
		return core.AppendThread{Node: e.Node, Now: true}
	case core.ApplyThread:
		return core.ApplyThread{Node: e.Node, Now: true}
	}
	return e
}

// stabilize delivers the messages addressed to the given nodes, oldest first, and runs those nodes' drivers, until
// nothing is left to do.
func (p performer) stabilize(nodes []core.NodeID) error {
	for {
		if err := p.settle(func(e core.Event) bool { return includes(nodes, core.NodeOf(e)) }); err != nil {
			return err
		}
		m := nextMessage(p.cluster, nodes)
		if m == nil {
			return nil
		}
		if err := p.do(core.Deliver{Msg: m.ID, Now: true}); err != nil {
			return err
		}
	}
}

// settle runs the driver steps that wanted accepts until none is left. It also disposes of the messages over which the
// player has no control: it delivers those from a node to itself, and lets the network drop those sent over a cut link.
func (p performer) settle(wanted func(core.Event) bool) error {
	for {
		var steps []core.Event
		for _, n := range p.cluster.Nodes() {
			steps = append(steps, slices.DeleteFunc(driverSteps(n), func(e core.Event) bool { return !wanted(e) })...)
		}
		for _, m := range p.cluster.InFlight() {
			if (m.Local() || m.Lost()) && canReceive(p.cluster, m) {
				steps = append(steps, core.Deliver{Msg: m.ID, Now: true})
			}
		}
		if len(steps) == 0 {
			return nil
		}
		if err := p.do(steps[0]); err != nil {
			return err
		}
	}
}

// driverSteps returns what a node's driver can do now.
func driverSteps(n *core.Node) []core.Event {
	var steps []core.Event
	if n.HasReady() {
		steps = append(steps, core.Ready{Node: n.ID()})
	}
	write, apply := n.NextOperations()
	if write != nil {
		steps = append(steps, core.AppendThread{Node: n.ID(), Now: true})
	}
	if apply != nil {
		steps = append(steps, core.ApplyThread{Node: n.ID(), Now: true})
	}
	return steps
}

// nextMessage returns the oldest message that can arrive at one of the nodes, or nil.
func nextMessage(c *core.Cluster, nodes []core.NodeID) *core.Message {
	for _, m := range c.InFlight() {
		if includes(nodes, m.To()) && !m.Held && canReceive(c, m) {
			return m
		}
	}
	return nil
}

// includes reports whether a node is in a list. An empty list means all nodes, as it does for "stabilize".
func includes(nodes []core.NodeID, id core.NodeID) bool {
	return len(nodes) == 0 || slices.Contains(nodes, id)
}
