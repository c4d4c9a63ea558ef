package find

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/internal/inspect"
	"glassraft/core/schedule"
)

// randomFault returns a surprise: an event that the scheduler would not choose. Half of the time, it picks any possible
// event with schedule.Chaos. Otherwise it prefers events that drivers often handle wrongly, and that Chaos would rarely
// pick.
func randomFault(c *core.Cluster, seed uint64) (core.Event, bool) {
	draw := newDraw(seed)
	nodes := c.Nodes()
	n := nodes[draw(1, uint64(len(nodes)))]
	if draw(2, 2) == 0 {
		if e := electionFault(n, nodes); e != nil && draw(7, 2) == 0 {
			return e, true
		}
		if e := faultForNode(c, n, draw); e != nil {
			return e, true
		}
	}
	return schedule.Chaos(c, seed, 1)
}

// newDraw returns a function that derives a pseudo-random number below bound from the seed. Different
// values of stream give independent numbers.
func newDraw(seed uint64) func(stream, bound uint64) uint64 {
	return func(stream, bound uint64) uint64 { return core.Draw(seed, stream, 0, 0) % bound }
}

// electionFault returns an event on a node that can change the result of an election: a voter crashes,
// or another node campaigns in the same term. It returns nil if the node can do neither.
func electionFault(n *core.Node, nodes []*core.Node) core.Event {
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

// firstDownNode returns the first node that is down; 0 if all are up.
func firstDownNode(c *core.Cluster) core.NodeID {
	for _, n := range c.Nodes() {
		if !n.Up() {
			return n.ID()
		}
	}
	return 0
}

// faultForNode returns a fault or an administrative event that suits the node's state, or nil.
func faultForNode(c *core.Cluster, n *core.Node, draw func(stream, bound uint64) uint64) core.Event {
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
		const nodesMax = 4
		if len(c.Nodes()) < nodesMax && draw(8, 2) == 0 {
			return core.AddNodes{Count: 1}
		}
		return core.ProposeConfChange{Node: id, Change: randomMemberChange(c, draw)}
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
		if inspect.HasCutLink(c) {
			return core.Heal{}
		}
		if len(c.Nodes()) == 1 {
			return nil
		}
		return core.Partition{Groups: [][]core.NodeID{{id}}}
	}
	return nil
}

// randomMemberChange returns a change of one node's membership.
func randomMemberChange(c *core.Cluster, draw func(stream, bound uint64) uint64) core.ConfChange {
	// Never change S1, because raft panics if the last voter is removed.
	other := 2 + draw(5, uint64(len(c.Nodes())))
	return core.ConfChange{Changes: fmt.Sprintf([...]string{"v%d", "r%d", "l%d"}[draw(6, 3)], other)}
}
