package find

import "glassraft/core"

// Removing events can't untangle a run in which each one depends on the order of the others. So the shrinker also keeps
// only what a person would do, such as campaigns, requests and crashes, and lets the cluster settle after each of these.

// tangledMin is how many events a run must have for retell. Shorter ones are easy to follow as they are.
const tangledMin = 20

// retell shrinks each such version of the run that still reaches the goal, and keeps the simplest result.
func (s *shrinker) retell() {
	if len(s.best.steps) < tangledMin {
		return
	}
	for _, version := range s.best.versions() {
		done, reached := version.run(s)
		if !reached || s.blamed && !s.blames(done) || s.ctx.Err() != nil {
			continue
		}
		other := *s
		other.best, other.progress = done, nil
		other.reduce()
		s.try(other.best)
	}
}

// versions returns the settled plan with its own voters, and with each of them as the only one.
func (p plan) versions() []plan {
	list := []plan{p.settled()}
	add, _ := p.steps[0].event.(core.AddNodes)
	for _, e := range withOneVoter(add) {
		alone := p.settled()
		alone.steps[0].event = e
		for i, each := range alone.steps {
			if _, is := each.event.(core.Campaign); is {
				alone.steps[i].event = core.Campaign{Node: e.(core.AddNodes).Voters[0]}
			}
		}
		list = append(list, alone)
	}
	return list
}

// settled returns the plan without the routine work of nodes and network. Instead, the cluster settles after each event.
func (p plan) settled() plan {
	out := plan{config: p.config, settles: true}
	for _, s := range p.steps {
		switch s.event.(type) {
		case core.Ready, core.AppendThread, core.ApplyThread:
		default:
			if s.about == (address{}) {
				out.steps = append(out.steps, s)
			}
		}
	}
	return out
}

// routineMax limits the events in which a cluster settles. A cluster with a broken driver may never do so.
const routineMax = 200

// routine returns the next piece of routine work in a cluster, or nil if it has settled.
func routine(c *core.Cluster) core.Event {
	for _, n := range c.Nodes() {
		switch writes, applies := n.Pending(); {
		case !n.Up() || n.Frozen() || n.DiskHangs():
		case n.HasReady():
			return core.Ready{Node: n.ID()}
		case len(writes) > 0:
			return core.AppendThread{Node: n.ID(), Now: true}
		case len(applies) > 0:
			return core.ApplyThread{Node: n.ID(), Now: true}
		}
	}
	for _, m := range c.InFlight() {
		if n, err := c.Node(m.To()); err != nil || !n.Frozen() {
			return core.Deliver{Msg: m.ID, Now: true}
		}
	}
	return nil
}
