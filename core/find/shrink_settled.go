package find

import "glassraft/core"

// Removing events does not help if each one depends on the exact order of the others. So the shrinker also tries a
// "settled" plan, which keeps only the external inputs, such as campaigns, requests and crashes. After each input, it
// processes all Readys, operations and deliveries.

// settledShrinkMin is the number of events below which shrinkSettled is skipped. Shorter runs are easy to
// follow as they are.
const settledShrinkMin = 20

// shrinkSettled shrinks each settled variant of the run that still reaches the goal, and keeps the
// simplest result.
func (s *shrinker) shrinkSettled() {
	if len(s.best.steps) < settledShrinkMin {
		return
	}
	for _, version := range s.best.settledVariants() {
		done, reached := version.run(s)
		if !reached || s.needsBreak && !s.dependsOnBreak(done) || s.ctx.Err() != nil {
			continue
		}
		other := *s
		other.best, other.progress = done, nil
		other.reduce()
		s.try(other.best)
	}
}

// settledVariants returns the settled plan, followed by one variant for each voter in which that node is
// the only voter.
func (p plan) settledVariants() []plan {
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

// settled returns the plan without its Readys, operations and message events. Instead, the cluster
// processes all pending work after each remaining step.
func (p plan) settled() plan {
	out := plan{config: p.config, settles: true}
	for _, s := range p.steps {
		switch s.event.(type) {
		case core.Ready, core.AppendThread, core.ApplyThread:
		default:
			if s.message == (messageRef{}) {
				out.steps = append(out.steps, s)
			}
		}
	}
	return out
}

// settleEventsMax limits the events that are processed after each step of a settled plan. A cluster with a
// broken driver may never run out of work.
const settleEventsMax = 200

// nextRoutineEvent returns the next Ready, operation or delivery in a cluster, or nil if it has
// settled.
func nextRoutineEvent(c *core.Cluster) core.Event {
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
