package schedule

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// BacklogMax is the number of messages that can wait for a frozen node, and the number of writes that can wait for a
// disk that hangs. Like a socket with a full buffer, the node then loses further messages. Otherwise they would fill the
// network and stop the healthy nodes, and each event would take longer than the one before. All backlogs together leave
// half of the network free. A leader's own entries arrive in no such message, so only core.InFlightMax limits them.
const BacklogMax = core.InFlightMax / 2 / core.NodesMax

// backlogs counts the messages that wait for each frozen node, by NodeID.
type backlogs [core.NodesMax + 1]int

// arrival reports whether a message in flight can be scheduled, and whether it is then lost because its receiver's
// backlog is full. Call it with the same backlogs for each message, in the order of Cluster.InFlight.
func (o Options) arrival(c *core.Cluster, m *core.Message, waiting *backlogs) (arrives, overflows bool) {
	if m.Held {
		return false, false
	}
	n, err := c.Node(m.To())
	switch {
	case err != nil:
		return true, false
	case o.EndlessBacklogs || m.Local():
		return !n.Frozen(), false
	case n.Frozen():
		waiting[m.To()]++
		overflows = waiting[m.To()] > BacklogMax
		return overflows, overflows
	}
	return true, n.DiskHangs() && isWriteQueueFull(n, m)
}

// Overflowing returns the messages to a node for which its backlog has no room, in the order in which they were sent.
func (o Options) Overflowing(c *core.Cluster, n *core.Node) (ids []core.MsgID) {
	if !n.Frozen() && !n.DiskHangs() {
		return nil
	}
	var waiting backlogs
	for _, m := range c.InFlight() {
		if _, overflows := o.arrival(c, m, &waiting); overflows && m.To() == n.ID() {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

// isWriteQueueFull reports whether a message would add a write to a full queue. Heartbeats add none, and they keep the
// node from starting an election.
func isWriteQueueFull(n *core.Node, m *core.Message) bool {
	writes, _ := n.Pending()
	kind := m.Raft.GetType()
	return len(writes) >= BacklogMax && (kind == raftpb.MsgApp || kind == raftpb.MsgSnap)
}
