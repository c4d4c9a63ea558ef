package schedule

import (
	"glassraft/core"
	"glassraft/core/internal/nodeset"
)

// UserFaults are the faults in a cluster that no Weather has caused, such as a node that the user has crashed. A
// UserFaults is immutable, and nil means none.
type UserFaults struct {
	down, paused nodeset.Set
	clock, disk  nodeset.Set                    // the nodes on which these don't have their normal speed
	cut          [core.NodesMax + 1]nodeset.Set // for each sender, the receivers that it can't reach
}

// After returns the faults after an event. c is the cluster after it, and byUser is false if a Weather has caused it.
func (u *UserFaults) After(c *core.Cluster, e core.Event, byUser bool) *UserFaults {
	if IsRoutine(e) || u == nil && !byUser {
		return u
	}
	var before, after UserFaults
	if u != nil {
		before = *u
	}
	userDid := func(k core.EventKind) bool { return byUser && e.Kind() == k }
	for _, n := range c.Nodes() {
		id := n.ID()
		concerns := func(k core.EventKind) bool { return userDid(k) && core.NodeOf(e) == id }
		if !n.Up() && (before.down.Has(id) || concerns(core.KindCrash) || userDid(core.KindPowerCut)) {
			after.down = after.down.With(id)
		}
		if n.Paused() && (before.paused.Has(id) || concerns(core.KindPause)) {
			after.paused = after.paused.With(id)
		}
		if n.ClockSpeed() != normalSpeed && (before.clock.Has(id) || concerns(core.KindSetClock)) {
			after.clock = after.clock.With(id)
		}
		if n.DiskSpeed() != normalSpeed && (before.disk.Has(id) || concerns(core.KindSetDisk)) {
			after.disk = after.disk.With(id)
		}
	}
	cut, _ := e.(core.Cut)
	for _, id := range c.LinksApart() {
		// A partition decides about every link.
		if isCut(c, id) && (u.cuts(id) || byUser && core.LinkID(cut) == id || userDid(core.KindPartition)) {
			after.cut[id.From] = after.cut[id.From].With(id.To)
		}
	}
	switch after {
	case before:
		return u
	case UserFaults{}:
		return nil
	}
	return new(after)
}

// AreUndoneBy reports whether an event would repair any of the faults.
func (u *UserFaults) AreUndoneBy(event core.Event) bool {
	if u == nil {
		return false
	}
	switch e := event.(type) {
	case core.Restart:
		return u.down.Has(e.Node)
	case core.Resume:
		return u.paused.Has(e.Node)
	case core.SetClock:
		return u.clock.Has(e.Node)
	case core.SetDisk:
		return u.disk.Has(e.Node)
	case core.Heal:
		return u.cuts(core.LinkID(e)) || e == core.Heal{} && u.cut != UserFaults{}.cut
	}
	return false
}

func (u *UserFaults) cuts(id core.LinkID) bool { return u != nil && u.cut[id.From].Has(id.To) }

// overrule returns what a weather prescribes for a node, without anything that would undo the user's faults.
func (u *UserFaults) overrule(f nodeFaults, n *core.Node) nodeFaults {
	if u == nil {
		return f
	}
	if u.down.Has(n.ID()) || u.paused.Has(n.ID()) { // A crash would end the pause.
		f.state = nodeLeftAlone
	}
	if u.clock.Has(n.ID()) {
		f.clockSpeed = n.ClockSpeed()
	}
	if u.disk.Has(n.ID()) {
		f.diskSpeed = n.DiskSpeed()
	}
	return f
}
