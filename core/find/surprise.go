package find

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/schedule"
)

// surprise returns an event that would not happen by itself now. Half of the surprises are any
// event that is possible (schedule.Chaos). The others are those that programs around raft
// handle wrongly most often. Chaos alone would rarely draw them.
func surprise(c *core.Cluster, drawn uint64) (core.Event, bool) {
	draw := drawing(drawn)
	nodes := c.Nodes()
	n := nodes[draw(1, uint64(len(nodes)))]
	if draw(2, 2) == 0 {
		if e := duringElection(n, nodes); e != nil && draw(7, 2) == 0 {
			return e, true
		}
		if e := delicate(c, n, draw); e != nil {
			return e, true
		}
	}
	return schedule.Chaos(c, drawn, 1)
}

// drawing returns a function that draws numbers below a bound, each for another purpose.
func drawing(drawn uint64) func(what, bound uint64) uint64 {
	return func(what, bound uint64) uint64 { return core.Draw(drawn, what, 0, 0) % bound }
}

// duringElection returns an event on a node that can change the result of an election: a voter
// crashes, or another node campaigns in the same term. It returns nil if the node can do neither.
func duringElection(n *core.Node, nodes []*core.Node) core.Event {
	for _, other := range nodes {
		term := other.State().Term
		switch mine := n.State(); {
		case other.State().Role != core.Candidate || other == n || !n.Up():
		case mine.Term == term && mine.Vote != 0:
			return core.Crash{Node: n.ID()}
		case mine.Term+1 == term && !n.Frozen():
			return core.Campaign{Node: n.ID()}
		}
	}
	return nil
}

// firstDown returns the first node that is down; 0 if all are up.
func firstDown(c *core.Cluster) core.NodeID {
	for _, n := range c.Nodes() {
		if !n.Up() {
			return n.ID()
		}
	}
	return 0
}

// delicate returns an event on a node at a moment that matters, or nil.
func delicate(c *core.Cluster, n *core.Node, draw func(what, bound uint64) uint64) core.Event {
	id := n.ID()
	if !n.Up() {
		return core.Restart{Node: id}
	}
	if n.Frozen() || n.DiskHangs() {
		return nil
	}
	if records, whole := n.NextWrite(); records > 1 && !whole {
		return core.Crash{Node: id, How: core.CrashTorn, Keep: int(draw(3, uint64(records)))}
	}
	purged, _ := n.Disk().LogState()
	switch draw(4, 7) {
	case 0:
		return core.Crash{Node: id}
	case 1:
		return core.Campaign{Node: id}
	case 2:
		const usual = 4
		if len(c.Nodes()) < usual && draw(8, 2) == 0 {
			return core.AddNodes{Count: 1}
		}
		return core.ProposeConfChange{Node: id, Change: memberChange(c, draw)}
	case 3:
		if n.CheckSnapshot() == nil {
			return core.TakeSnapshot{Node: id}
		}
	case 4:
		if index := n.Compactable(); index > purged.Index {
			return core.Compact{Node: id, Index: index}
		}
	case 5: // with a slow disk and the partition of case 6, a follower falls so far behind that it needs a snapshot
		if n.DiskSpeed() == core.SpeedMin {
			return core.SetDisk{Node: id, Speed: 1000}
		}
		return core.SetDisk{Node: id, Speed: core.SpeedMin}
	case 6:
		if slices.ContainsFunc(c.LinksApart(), func(id core.LinkID) bool { _, cut, _ := c.Link(id); return cut }) {
			return core.Heal{}
		}
		if len(c.Nodes()) == 1 {
			return nil
		}
		return core.Partition{Groups: [][]core.NodeID{{id}}}
	}
	return nil
}

// memberChange returns a change of one node's membership.
func memberChange(c *core.Cluster, draw func(what, bound uint64) uint64) core.ConfChange {
	// S1 stays a voter: raft panics when the last one leaves.
	other := 2 + draw(5, uint64(len(c.Nodes())))
	return core.ConfChange{Changes: fmt.Sprintf([...]string{"v%d", "r%d", "l%d"}[draw(6, 3)], other)}
}
