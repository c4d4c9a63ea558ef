package situation

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/say"
	"glassraft/core/view"
)

// A repair only ends faults, so repairs can't go round in a circle.

const normalSpeed core.Permille = 1000

// repairs returns the moves that let some peers answer a node.
func (f *facts) repairs(n *view.Node, peers []core.NodeID) []Move {
	with := func(reach check.Reach) []core.NodeID { return f.with(reach, n, filter(peers, f.canReturn)) }
	moves := []Move{
		unfreeze(with(check.PeerPaused)),
		repairDisks(with(check.PeerHanging)),
		f.restart(with(check.PeerDown)),
		f.start(with(check.PeerMissing)),
	}
	if f.isCutFromAny(n, filter(peers, f.canReturn)) || with(check.PeerMovedOn) != nil {
		moves = slices.Insert(moves, 0, f.heal())
	}
	return moves
}

// allRepairs returns the moves for all faults, whether or not they are known to be in the way.
func (f *facts) allRepairs() []Move {
	counted := filter(f.nodes(f.isCountedOn), f.canReturn)
	return []Move{
		f.release(),
		f.heal(),
		unfreeze(filter(counted, func(id core.NodeID) bool { return f.node(id).Paused })),
		repairDisks(filter(counted, func(id core.NodeID) bool { return f.node(id).DiskHangs })),
		f.restart(filter(counted, func(id core.NodeID) bool { return !f.node(id).Up })),
		f.resetSpeeds(),
	}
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

// start adds the nodes that a configuration names, but that don't exist.
func (f *facts) start(missing []core.NodeID) Move {
	if missing == nil {
		return Move{}
	}
	return move(say.Fill("Start {nodes}", names(missing)), core.AddNodes{Count: int(slices.Max(missing)) - len(f.Frame.Nodes)})
}

// heal ends all cuts and losses. The links keep their other settings.
func (f *facts) heal() Move {
	m := Move{Label: "Heal the network"}
	if slices.ContainsFunc(f.Frame.Links, func(l view.Link) bool { return l.Cut }) {
		m.Events = append(m.Events, core.Heal{})
	}
	usual := f.links[0].Link // Setting it resets the others, so those must follow.
	for i, e := range f.links {
		isOwn := i == 0 || e.Link != usual
		if isOwn && e.Link.Loss+usual.Loss > 0 {
			e.Link.Loss = 0
			m.Events = append(m.Events, e)
		}
	}
	return m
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

func (f *facts) resetSpeeds() Move {
	m, usual := Move{Label: "Reset the speeds"}, f.History.Config().Link
	if slices.ContainsFunc(f.links, func(e core.SetLink) bool { return e.Link.LatencyMax > usual.LatencyMax }) {
		m.Events = append(m.Events, core.SetLink{Link: core.Link{LatencyMin: usual.LatencyMin, LatencyMax: usual.LatencyMax}})
	}
	for _, n := range f.Frame.Nodes {
		if n.ClockSpeed != 0 {
			m.Events = append(m.Events, core.SetClock{Node: n.ID, Speed: normalSpeed})
		}
		if n.DiskSpeed != 0 {
			m.Events = append(m.Events, core.SetDisk{Node: n.ID, Speed: normalSpeed})
		}
	}
	return m
}

// remove takes out a member that is gone. A joint configuration has to end first.
func (f *facts) remove(id core.NodeID) Move {
	if len(f.members.Outgoing) > 0 {
		return move("Finish the change", core.ProposeConfChange{Node: f.leader.ID})
	}
	change := core.ConfChange{Changes: fmt.Sprintf("r%d", id)}
	return move(say.Fill("Remove {node}", id), core.ProposeConfChange{Node: f.leader.ID, Change: change})
}
