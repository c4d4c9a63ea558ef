package core

import "slices"

// This file implements Options.InitialElectionTickAdvance, which models EtcdServer.adjustTicks in
// server/etcdserver/server.go, v3.7. etcd's tick is its heartbeat interval. As in etcd:
//
//   - A node that is the only member gets all but one of the whole heartbeat intervals in its shortest election timeout.
//   - Any other node gets all but two, once it has reached two peers. It gives up five seconds after its start.
//
// Unlike in etcd:
//
//   - A node notices its peers at once. etcd looks every 50 ms.
//   - Ticks beyond the end of the election timer are dropped, and a leader gets none.

// peerWaitMax is how long a starting node waits for its peers (rafthttp.ConnReadTimeout).
const peerWaitMax = 5000 * Millisecond

// awaitPeers is called when the node has started.
func (n *Node) awaitPeers() {
	n.advanceUntil, n.advancedTicks = 0, 0
	if n.config.Options.InitialElectionTickAdvance {
		n.advanceUntil = *n.config.Now + peerWaitMax
	}
}

// advanceElectionTimers is called after each event, because many kinds of events can bring a peer within reach.
func (c *Cluster) advanceElectionTimers() {
	for _, n := range c.nodes {
		if n.advanceUntil <= c.now || !n.Up() || n.Frozen() {
			continue
		}
		m := n.membership
		members := slices.Concat(m.Voters, m.Outgoing, m.Learners)
		switch {
		case slices.Equal(members, []NodeID{n.id}):
			n.advanceElectionTimer(1)
		case c.reachablePeers(n.id, members) >= 2:
			n.advanceElectionTimer(2)
		}
	}
}

// reachablePeers counts the other members that would answer a node's attempt to connect. etcd's transport doesn't wait
// for the disk, so a stuck node does.
func (c *Cluster) reachablePeers(id NodeID, members []NodeID) (count int) {
	for _, peer := range c.nodes {
		isPeer := peer.id != id && slices.Contains(members, peer.id)
		isLinked := !c.network.isCut(id, peer.id) && !c.network.isCut(peer.id, id)
		if isPeer && isLinked && peer.Up() && !peer.paused {
			count++
		}
	}
	return count
}

// advanceElectionTimer gives raft ticks that take no time. It stops one tick before the timer would fire, so that the
// election starts in an event of this node.
func (n *Node) advanceElectionTimer(heartbeatsLeft int) {
	n.advanceUntil = 0
	if t, runs := n.Timer(); !runs || !t.Election {
		return
	}
	behind := min(n.Behind(*n.config.Now), n.idleTicks()) // the ticks that the scheduler has saved up
	o := n.config.Options
	ticks := min((o.ElectionTick/o.HeartbeatTick-heartbeatsLeft)*o.HeartbeatTick, n.idleTicks()-behind)
	if ticks <= 0 {
		return
	}
	for range behind + ticks {
		n.rn.Tick()
	}
	n.clock += Time(behind) * n.TickLength()
	n.advancedTicks = ticks
	n.emit(TimerAdvanced{Node: n.id, Ticks: ticks})
}

// forgetAdvanceIfReset is called after each input, so it sees every reset of the election timer.
func (n *Node) forgetAdvanceIfReset() {
	if elapsed, _ := n.internals.Elapsed(); elapsed < n.advancedTicks {
		n.advancedTicks = 0
	}
}
