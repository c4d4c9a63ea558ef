package find

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/inspect"
	"glassraft/core/schedule"
)

// With asynchronous storage writes, a node can receive a snapshot that covers entries that it has yet to apply. Drivers
// often get this race wrong, but it hardly ever happens by chance. So in some runs with such writes, the state machines
// are slow, and steerToSnapshotRace steers the run towards the race.

// hasSlowApply reports whether the run with this seed has slow state machines. Steering would be futile in
// rough weather, which cuts and repairs links itself. Runs that continue from Begin keep their disk
// settings.
func (w World) hasSlowApply(seed uint64) bool {
	const nodesMin = 3 // the other nodes must form a majority while one follower is cut off
	suitsCluster := len(w.Begin) == 0 && !w.Steady && w.Nodes >= nodesMin
	suitsFaults := pick(seed, drawWeather, w.Weather) < schedule.Rough && pick(seed, drawSurprises, w.Surprises) > 0
	isDrawn := core.Draw(seed, drawSlowApply, 0, 0)%2 == 0
	usual := core.Defaults().Disk
	if w.varyVersion() > 1 && (w.Config.Disk.ApplyMin != usual.ApplyMin || w.Config.Disk.ApplyMax != usual.ApplyMax) {
		return false // The user has set the speed.
	}
	return suitsCluster && suitsFaults && isDrawn && w.options(seed).AsyncStorageWrites
}

// withSlowApply returns the disk settings with much longer times for applies.
func withSlowApply(d core.Disk) core.Disk {
	const times = 100
	d.ApplyMin, d.ApplyMax = min(times*d.ApplyMin, core.DelayMax), min(times*d.ApplyMax, core.DelayMax)
	return d
}

// steerToSnapshotRace returns the next event towards a state in which a follower accepts a snapshot while
// it still has older entries to apply, or nil if no event helps now. The leader also changes the
// membership, because such entries do the most harm if they are applied late.
func steerToSnapshotRace(c *core.Cluster, draw func(stream, bound uint64) uint64) core.Event {
	var leader, behind *core.Node
	for _, n := range c.Nodes() {
		_, applies := n.Pending()
		switch {
		case n.Frozen() || n.DiskHangs():
		case n.IsLeader():
			leader = n
		case len(applies) > 0:
			behind = n
		}
	}
	if leader == nil {
		return nil
	}
	idle := leader.State().Commit == inspect.LastIndex(leader)
	if behind == nil {
		if idle && draw(1, 16) == 0 {
			return proposeMemberChange(c, leader, draw)
		}
		return nil
	}
	_, cut, err := c.Link(core.LinkID{From: leader.ID(), To: behind.ID()})
	if err != nil {
		panic("invariant: two nodes have a link: " + err.Error())
	}
	last, covered := inspect.LastIndex(behind), leader.Disk().SnapshotIndex()
	writes, _ := behind.Pending()
	_, applies := leader.Pending()
	hasSnapshot := func(op *core.Operation) bool {
		_, has := op.Snapshot()
		return has
	}
	switch {
	case slices.ContainsFunc(writes, hasSnapshot):
		return core.ApplyThread{Node: behind.ID(), Now: true}
	case covered > last && cut:
		return core.Heal{}
	case covered > last:
		return core.SendSnapshot{Node: leader.ID(), To: behind.ID()}
	case leader.Applied() > last && leader.CheckSnapshot() == nil:
		return core.TakeSnapshot{Node: leader.ID()}
	case len(applies) > 0:
		return core.ApplyThread{Node: leader.ID(), Now: true}
	case !cut:
		return core.Partition{Groups: [][]core.NodeID{{behind.ID()}}}
	case idle:
		return proposeMemberChange(c, leader, draw)
	}
	return nil
}

// proposeMemberChange proposes a membership change. Half of them leave the cluster in a joint configuration
// until the next one.
func proposeMemberChange(c *core.Cluster, leader *core.Node, draw func(stream, bound uint64) uint64) core.Event {
	change := randomMemberChange(c, draw)
	if len(leader.Membership().Outgoing) > 0 {
		change = core.ConfChange{}
	} else if draw(2, 2) == 0 {
		change.Transition = core.TransitionExplicit
	}
	return core.ProposeConfChange{Node: leader.ID(), Change: change}
}
