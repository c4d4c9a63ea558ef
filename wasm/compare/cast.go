package compare

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
)

// cast says which node plays the part of each node of the user's run, so that an action keeps its meaning: a crash of
// the leader hits whichever node leads. It is a permutation, in which index i holds the player of the part i.
type cast []core.NodeID

func newCast() cast {
	c := make(cast, core.NodesMax+1)
	for i := range c {
		c[i] = core.NodeID(i)
	}
	return c
}

// player returns the node that plays a part. A membership change may name any ID, and such a node plays itself.
func (c cast) player(part core.NodeID) core.NodeID {
	if part > core.NodesMax {
		return part
	}
	return c[part]
}

func (c cast) partOf(player core.NodeID) core.NodeID { return core.NodeID(slices.Index(c, player)) }

func (c cast) swap(a, b core.NodeID) {
	i, j := c.partOf(a), c.partOf(b)
	c[i], c[j] = b, a
}

// fit swaps two players if that is needed for an action to hit the leader exactly if it did so in the user's run. If
// there are no such players, it says what is different instead.
//
// Only nodes in the same predicament swap. So a node that has crashed or is cut off keeps its part, and the restart or
// the repair finds it.
func (c cast) fit(cluster *core.Cluster, a action) (problem say.Text) {
	leader := leaderOf(cluster)
	wouldHitLeader := slices.Contains(a.parts, c.partOf(leader))
	if c.player(a.leader) == leader || !a.hitsLeader() && !wouldHitLeader {
		return ""
	}
	if leader == 0 {
		return "it hit the leader in your run, but there was no leader yet"
	}
	candidates := []core.NodeID{c.player(a.leader)}
	for _, n := range cluster.Nodes() {
		if !a.hitsLeader() && !slices.Contains(a.parts, c.partOf(n.ID())) {
			candidates = append(candidates, n.ID())
		}
	}
	i := slices.IndexFunc(candidates, func(id core.NodeID) bool { return areAlike(cluster, leader, id) })
	switch {
	case i >= 0:
		c.swap(leader, candidates[i])
		return ""
	case a.hitsLeader():
		return "it hit the leader in your run, but the leader now had other faults or settings"
	}
	return "it didn’t hit the leader in your run, but that node now led"
}

// restore gives parts the players that they had before, so that an action hits the same nodes again. If it can't, it
// says so.
func (c cast) restore(cluster *core.Cluster, parts, players []core.NodeID) (problem say.Text) {
	for i, part := range parts {
		switch now := c.player(part); {
		case now == players[i]:
		case areAlike(cluster, now, players[i]):
			c.swap(now, players[i])
		default:
			return "it couldn’t hit the same node as the time before"
		}
	}
	return ""
}

// partsOf returns the nodes that an event singles out. message is the one that it acts on, or nil.
func partsOf(c *core.Cluster, e core.Event, message *core.Message) (parts []core.NodeID) {
	if message != nil {
		return []core.NodeID{message.From(), message.To()}
	}
	if partition, is := e.(core.Partition); is {
		return cutOff(c, partition.Groups)
	}
	renumbered(e, func(id core.NodeID) core.NodeID {
		if id != 0 {
			parts = append(parts, id)
		}
		return id
	})
	return parts
}

// cutOff returns the nodes that a partition leaves outside its largest group, whether or not it names that group.
func cutOff(c *core.Cluster, groups [][]core.NodeID) []core.NodeID {
	all := mapped(c.Nodes(), (*core.Node).ID)
	without := func(group []core.NodeID) []core.NodeID {
		return slices.DeleteFunc(slices.Clone(all), func(id core.NodeID) bool { return slices.Contains(group, id) })
	}
	largest := without(slices.Concat(groups...))
	for _, group := range slices.Backward(groups) {
		if len(group) > len(largest) {
			largest = group
		}
	}
	return without(largest)
}

// isRepair reports whether an event ends a fault. It is then meant for the node that has the fault, whatever its role.
func isRepair(e core.Event) bool {
	const normal = 1000
	switch e := e.(type) {
	case core.Restart, core.Resume, core.Heal:
		return true
	case core.SetDisk:
		return e.Speed == normal
	case core.SetClock:
		return e.Speed == normal
	case core.SetDistance:
		return !e.Far
	}
	return false
}

// leaderOf returns the leader with the highest term, or 0. A removed leader doesn't count: whoever shuts it down means
// that node, and not its successor.
func leaderOf(c *core.Cluster) (leader core.NodeID) {
	var term core.Term
	for _, n := range c.Nodes() {
		if n.IsLeader() && n.State().Term > term && isMember(n.Membership(), n.ID()) {
			leader, term = n.ID(), n.State().Term
		}
	}
	return leader
}

// areAlike reports whether two nodes have the same faults, options and membership.
func areAlike(c *core.Cluster, a, b core.NodeID) bool {
	if min(a, b) == 0 || int(max(a, b)) > len(c.Nodes()) {
		return false
	}
	members := c.Nodes()[a-1].Membership()
	predicament := func(id core.NodeID) any {
		n := c.Nodes()[id-1]
		return [...]any{n.Up(), n.Paused(), n.DiskSpeed(), n.ClockSpeed(), c.IsFar(id), n.Options(), slices.Contains(members.Voters, id)}
	}
	for _, n := range c.Nodes() {
		id := n.ID()
		if id != a && id != b && (linkOf(c, a, id) != linkOf(c, b, id) || linkOf(c, id, a) != linkOf(c, id, b)) {
			return false
		}
	}
	return predicament(a) == predicament(b) && linkOf(c, a, b) == linkOf(c, b, a)
}

// link is the state of the link between two nodes, in one direction.
type link struct {
	core.Link
	isCut bool
}

func linkOf(c *core.Cluster, from, to core.NodeID) link {
	settings, isCut, _ := c.Link(core.LinkID{From: from, To: to}) // A node's link to itself has no fault.
	return link{settings, isCut}
}
