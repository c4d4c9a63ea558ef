package find

import (
	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// renumbered returns the plan with each node id mapped through the function to. Nodes that map to 0 are
// removed, together with their events.
func (p plan) renumbered(to func(core.NodeID) core.NodeID) plan {
	out := plan{config: p.config}
	next := core.NodeID(1) // the old id of the next node that is added
	for _, s := range p.steps {
		e := s.event
		if s.message != (messageRef{}) {
			s.message.from, s.message.to = to(s.message.from), to(s.message.to)
			if s.message.from != 0 && s.message.to != 0 {
				out.steps = append(out.steps, s)
			}
			continue
		}
		if add, is := e.(core.AddNodes); is {
			kept := 0
			for range add.Count {
				if to(next) != 0 {
					kept++
				}
				next++
			}
			add.Count, add.Voters, add.Learners = kept, renumberIDs(add.Voters, to), renumberIDs(add.Learners, to)
			if kept > 0 {
				out.steps = append(out.steps, step{event: add})
			}
			continue
		}
		if e, is := renumberEvent(e, to); is {
			out.steps = append(out.steps, step{event: e})
		}
	}
	return out
}

// renumberIDs renumbers a list of nodes and sorts it.
func renumberIDs(list []core.NodeID, to func(core.NodeID) core.NodeID) []core.NodeID {
	var renumbered nodeset.Set
	for _, id := range list {
		renumbered = renumbered.With(to(id))
	}
	return renumbered.IDs()
}

// renumberEvent returns an event with its node ids mapped through the function to. It returns false if one
// of them maps to 0.
func renumberEvent(e core.Event, to func(core.NodeID) core.NodeID) (core.Event, bool) {
	id := to(core.NodeOf(e))
	peer := core.NodeID(1)
	switch event := e.(type) {
	case core.SetTimeout:
		event.Node = id
		e = event
	case core.Tick:
		event.Node = id
		e = event
	case core.Campaign:
		e = core.Campaign{Node: id}
	case core.Propose:
		event.Node = id
		e = event
	case core.Read:
		event.Node = id
		e = event
	case core.ProposeConfChange:
		event.Node = id
		event.Change.Changes = renumberChanges(event.Change.Changes, to)
		e = event
	case core.TransferLeader:
		peer = to(event.To)
		e = core.TransferLeader{Node: id, To: peer}
	case core.Ready:
		e = core.Ready{Node: id}
	case core.AppendThread:
		event.Node = id
		e = event
	case core.ApplyThread:
		event.Node = id
		e = event
	case core.Crash:
		event.Node = id
		e = event
	case core.Restart:
		event.Node = id
		e = event
	case core.TakeSnapshot:
		e = core.TakeSnapshot{Node: id}
	case core.SendSnapshot:
		peer = to(event.To)
		e = core.SendSnapshot{Node: id, To: peer}
	case core.Compact:
		event.Node = id
		e = event
	case core.ForgetLeader:
		e = core.ForgetLeader{Node: id}
	case core.ReportUnreachable:
		peer = to(event.Peer)
		e = core.ReportUnreachable{Node: id, Peer: peer}
	case core.ReportSnapshot:
		peer = to(event.Peer)
		event.Node, event.Peer = id, peer
		e = event
	default:
		return e, true // rare kinds stay unchanged, which is safe: the shrinker checks every plan
	}
	return e, id != 0 && peer != 0
}

// renumberChanges renumbers the nodes in the operations of a configuration change: "v4 r1".
func renumberChanges(changes string, to func(core.NodeID) core.NodeID) string {
	operations, _ := membership.Parse(changes) // a cluster has accepted them
	var kept []membership.Operation
	for _, operation := range operations {
		operation.Node = to(operation.Node)
		if operation.Node != 0 {
			kept = append(kept, operation)
		}
	}
	return membership.Format(kept...)
}
