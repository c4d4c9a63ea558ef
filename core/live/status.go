package live

import (
	"context"

	"glassraft/core"
)

// Status is what a node knows at one moment. A stopped node sets only Stopped, Failure and LeaderChanged.
type Status struct {
	Role    core.Role // core.Leader if the node leads
	Term    core.Term
	Leader  core.NodeID // 0 if the node knows none
	Commit  core.Index
	Applied core.Index
	Stopped bool
	Failure error                    // why the node failed; nil if it is running or was stopped by Stop
	Peers   map[core.NodeID]Progress // the other members; nil unless the node leads

	// LeaderChanged is closed when Leader or Term changes, and when the node stops or restarts. Call Status again to
	// get the new state. Don't use leadership as a lock: a new leader may start work before the old one notices, which
	// takes up to two election timeouts if the old leader is partitioned.
	LeaderChanged <-chan struct{}
}

// Progress is what the leader knows about another member.
type Progress struct {
	Match  core.Index // the member's log equals the leader's up to here
	Active bool       // it has answered the leader within an election timeout
}

// Status returns the node's state. It waits while the machine is busy.
func (n *Node) Status() Status {
	n.mu.lock()
	defer n.mu.unlock()
	l, state := n.loop.Load(), n.core.State()
	s := Status{
		Role:          state.Role,
		Term:          state.Term,
		Leader:        l.knownLeader(),
		Commit:        state.Commit,
		Applied:       n.core.Applied(),
		LeaderChanged: n.leader.Load().ended,
	}
	if l.ctx.Err() != nil {
		return Status{Stopped: true, Failure: l.failure(), LeaderChanged: s.LeaderChanged}
	}
	if n.core.IsLeader() {
		s.Peers = l.peers()
	}
	return s
}

func (l *loop) peers() map[core.NodeID]Progress {
	peers := map[core.NodeID]Progress{}
	for id, p := range l.core.Progress() {
		if id != l.config.ID {
			at, wasHeard := l.heardAt[id]
			peers[id] = Progress{Match: core.Index(p.Match), Active: wasHeard && at >= l.now-ticksPerTimeout}
		}
	}
	return peers
}

// failure returns the error that stopped the loop, or nil if it is running or was stopped by Stop.
func (l *loop) failure() error {
	if err := context.Cause(l.ctx); err != ErrStopped {
		return err
	}
	return nil
}
