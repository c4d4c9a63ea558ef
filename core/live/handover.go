package live

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"glassraft/core"
)

// HandOver passes the leadership on, so that you can stop this node without waiting for an election. A node that knows another
// leader returns nil at once, and one that knows none waits for one. It doesn't check that the others are a majority.
//
// The leader first finishes the writes in its log. New ones wait, and get a NotLeaderError if the hand-over succeeds. It then asks
// each other voter once, the most up-to-date first, and waits an election timeout for each. A voter takes over only once it has
// at most 256 entries left to apply. If none takes over in time, the error is worth a retry. A voter may still take over after an error.
// It returns ErrRefused if this node is the only voter.
func (n *Node) HandOver(ctx context.Context) error {
	err := n.submitChange(ctx, &change{isHandOver: true})
	if _, anotherLeads := err.(NotLeaderError); anotherLeads {
		return nil
	}
	return err
}

// continueHandOver ends the hand-over that is under way, or asks a successor once the leader is idle. It reports whether it did.
func (l *loop) continueHandOver() bool {
	c := l.handOver
	leader, _ := l.core.Leader()
	_, isAsking := l.core.Transferee()
	err := cmp.Or(context.Cause(l.ctx), c.ctx.Err())
	switch {
	case err != nil:
	case !l.core.IsLeader():
		err = NotLeaderError{leader}
	case isAsking || len(l.pending) > 0: // A successor with a backlog would not catch up in time.
		return false
	default:
		err = l.askSuccessor(c.change)
	}
	if err != nil {
		l.handOver = nil
		c.done <- err
	}
	return true
}

// askSuccessor asks the next voter to take over. raft gives that up after an election timeout.
func (l *loop) askSuccessor(c *change) error {
	voters, peers := l.core.Membership().Voters, l.peers()
	untried := slices.DeleteFunc(slices.Clone(voters), func(id core.NodeID) bool {
		return id == l.config.ID || slices.Contains(c.asked, id)
	})
	switch {
	case len(voters) == 1:
		return refused("%v is the last voter", l.config.ID)
	case len(untried) == 0:
		return fmt.Errorf("no other voter took over from %v in time", l.config.ID)
	}
	if slices.ContainsFunc(untried, func(id core.NodeID) bool { return peers[id].Active }) {
		untried = slices.DeleteFunc(untried, func(id core.NodeID) bool { return !peers[id].Active })
	}
	best := slices.MaxFunc(untried, func(a, b core.NodeID) int { return cmp.Compare(peers[a].Match, peers[b].Match) })
	c.asked = append(c.asked, best)
	_ = l.core.TransferLeader(best)
	return nil
}
