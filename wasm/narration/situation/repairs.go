package situation

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
)

// A repair never introduces a fault, so following the suggested repairs can't lead to a loop.

const normalSpeed core.Permille = 1000

// repairs returns the moves that would enable some peers to answer n. Some of the moves may be impossible.
func (f *facts) repairs(n *view.Node, peers []core.NodeID) []Move {
	d, peers := f.diagnosis(n.ID), filter(peers, f.canReturn)
	down := filter(peers, d.Down.Has)
	moves := []Move{
		unfreeze(filter(peers, d.Paused.Has)),
		repairDisks(filter(peers, d.Hanging.Has)),
		f.restart(slices.DeleteFunc(slices.Clone(down), f.hasRiskyBackup)),
		f.start(filter(peers, (^d.Existing()).Has)),
		f.restart(filter(down, f.hasRiskyBackup)),
	}
	if f.isCutFromAny(n, peers) || slices.ContainsFunc(peers, d.MovedOnUnheard.Has) {
		moves = slices.Insert(moves, 0, f.heal())
	}
	return moves
}

// addOtherFaults adds the faults that may contribute to the problem. It describes them from the viewpoint of the
// running node that the fewest peers can answer.
func (f *facts) addOtherFaults(s *Situation) {
	counted := filter(f.nodes(f.isCountedOn), f.canReturn)
	peersOf := func(id core.NodeID) []core.NodeID { // Being in a later term is not a fault.
		return filter(counted, func(peer core.NodeID) bool {
			return !f.answers(f.node(id), peer) && !f.diagnosis(id).MovedOn.Has(peer)
		})
	}
	if running := filter(counted, func(id core.NodeID) bool { return isRunning(f.node(id)) }); running != nil {
		id := slices.MaxFunc(running, func(a, b core.NodeID) int { return len(peersOf(a)) - len(peersOf(b)) })
		if causes := f.causes(f.node(id), peersOf(id)); causes != nil {
			s.add(say.Fill("Also, {causes}.", joinClauses(causes)), f.repairs(f.node(id), peersOf(id))...)
		}
	}
}

// networkRepairs returns the moves for the faults of describeNetwork.
func (f *facts) networkRepairs() []Move {
	if f.isLossy {
		return []Move{f.release(), f.heal()}
	}
	return []Move{f.release()}
}

func unfreeze(nodes []core.NodeID) Move {
	return forEach(nodes, say.Fill("Unfreeze {node}", names(nodes)), func(id core.NodeID) core.Event { return core.Resume{Node: id} })
}

func repairDisks(nodes []core.NodeID) Move {
	label := say.Count(len(nodes), "Repair the disk", "Repair the disks")
	return forEach(nodes, label, func(id core.NodeID) core.Event { return core.SetDisk{Node: id, Speed: normalSpeed} })
}

func (f *facts) restart(down []core.NodeID) Move {
	nodes := filter(down, func(id core.NodeID) bool { return f.isCountedOn(f.node(id)) })
	return forEach(nodes, say.Fill("Restart {node}", names(nodes)), func(id core.NodeID) core.Event { return core.Restart{Node: id} })
}

// start returns the move that starts the nodes that a configuration lists, but that don't exist yet.
func (f *facts) start(missing []core.NodeID) Move {
	if missing == nil {
		return Move{}
	}
	return move(say.Fill("Start {nodes}", names(missing)), action.AddNodes(f.History.Cluster(), int(slices.Max(missing))-len(f.Frame.Nodes)))
}

// heal returns the move that ends all partitions and random losses. The links keep their other settings.
func (f *facts) heal() Move {
	m := Move{Label: "Heal the network"}
	if slices.ContainsFunc(f.Frame.Links, func(l view.Link) bool { return l.Cut }) {
		m.Events = append(m.Events, core.Heal{})
	}
	m.Events = append(m.Events, f.changeLinks(func(l *core.Link) { l.Loss = 0 })...)
	return m
}

// changeLinks returns the events that apply a change to the settings of every link.
func (f *facts) changeLinks(change func(*core.Link)) (events []core.Event) {
	usual := f.links[0].Link
	change(&usual)
	for i, e := range f.links {
		was := e.Link
		if i > 0 && usual != f.links[0].Link { // Changing the default settings has also reset this link to them.
			was = usual
		}
		change(&e.Link)
		if e.Link != was {
			events = append(events, e)
		}
	}
	return events
}

func (f *facts) release() Move {
	m := Move{Label: "Release"}
	for _, message := range f.Frame.Messages {
		if message.Held {
			m.Events = append(m.Events, core.Release{Msg: message.ID})
		}
	}
	return m
}

// remove returns the move that removes a member. If the configuration is joint, it returns the move that leaves the
// joint configuration, which has to come first.
func (f *facts) remove(id core.NodeID) Move {
	if len(f.members.Outgoing) > 0 {
		return f.leaveJoint()
	}
	change := core.ConfChange{Changes: fmt.Sprintf("r%d", id)}
	return move(say.Fill("Remove {node}", id), core.ProposeConfChange{Node: f.leader.ID, Change: change})
}

func (f *facts) leaveJoint() Move {
	return move("Leave the joint configuration", core.ProposeConfChange{Node: f.leader.ID})
}

// mayLeaveJoint reports whether a working leader is in a joint configuration, and has no unapplied entry that might
// already end it.
func (f *facts) mayLeaveJoint() bool {
	return f.leader != nil && len(f.leader.Membership.Outgoing) > 0 && f.leader.Applied == f.leader.Log.Last().Index
}
