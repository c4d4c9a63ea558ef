package find

import "glassraft/core"

// causeTracker records the causes of each event of a run, so that the shrinker can remove an event
// together with all that depend on it.
type causeTracker struct {
	inputs      [core.NodesMax + 1][]int // for each node, the steps that have affected it since its last Ready
	crashedBy   [core.NodesMax + 1]int   // for each node, the step that last crashed it
	node        core.NodeID              // the node that the next event is about
	priorEvents int                      // the number of events before the plan's first step; they get negative step indexes
}

func newCauseTracker(before int) causeTracker {
	t := causeTracker{priorEvents: before}
	for id := range t.crashedBy {
		t.crashedBy[id] = -1
	}
	return t
}

// causes returns the indexes of the steps that enable the next event, e. Call it before e happens, and call record
// afterwards.
func (t *causeTracker) causes(c *core.Cluster, e core.Event) []int {
	t.node = core.NodeOf(e)
	switch e.(type) {
	case core.Deliver, core.Drop, core.Duplicate:
		m, err := c.Message(core.MessageOf(e))
		if err != nil {
			return nil
		}
		if _, arrives := e.(core.Deliver); arrives && m.To() <= core.NodesMax {
			t.node = m.To()
		}
		return []int{m.Origin.Event - 1 - t.priorEvents}
	case core.Ready, core.AppendThread, core.ApplyThread:
		return t.inputs[t.node]
	case core.Restart:
		return []int{t.crashedBy[t.node]}
	}
	return nil
}

// record notes that the event has happened, as the step with the given index.
func (t *causeTracker) record(e core.Event, index int) {
	switch e.(type) {
	case core.Crash:
		t.crashedBy[t.node], t.inputs[t.node] = index, nil
		return
	case core.Ready:
		t.inputs[t.node] = nil
	}
	t.inputs[t.node] = append(t.inputs[t.node], index)
}
