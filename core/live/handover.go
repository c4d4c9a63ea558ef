package live

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"glassraft/core"
)

// HandOver transfers leadership to another voter, so that you can stop this node without waiting for an election. If
// another node is already the leader, it returns nil immediately. If no leader is known, it first waits for one. It
// doesn't check that the remaining nodes form a majority.
//
// The leader first finishes the writes in its log. New writes wait, and fail with a NotLeaderError if the transfer
// succeeds. The leader then tries each other voter once, the most up-to-date first, and waits one election timeout for
// each. A voter takes over only when it has at most 256 entries left to apply. If none takes over in time, HandOver
// returns an error, and you can retry. A voter may still take over after an error. HandOver returns ErrRefused if this
// node is the only voter.
func (n *Node) HandOver(ctx context.Context) error {
	err := n.submitChange(ctx, &change{isHandOver: true})
	if _, anotherLeads := err.(NotLeaderError); anotherLeads {
		return nil
	}
	return err
}

// continueHandOver advances the leadership transfer in progress. It either completes the call or, once no writes are
// pending, asks the next voter to take over. It returns false if it has to keep waiting.
func (l *loop) continueHandOver() bool {
	c := l.handOver
	leader, _ := l.core.Leader()
	_, isAsking := l.core.Transferee()
	err := cmp.Or(context.Cause(l.ctx), c.ctx.Err())
	switch {
	case err != nil:
	case !l.core.IsLeader():
		err = NotLeaderError{leader}
	case isAsking || len(l.pending) > 0: // With writes pending, the successor might not catch up in time.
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

// askSuccessor asks the next voter to take over. raft aborts the transfer after an election timeout.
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
