package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"glassraft/core"
)

// HandOver makes sure that another node leads, so that you can stop this one without a pause for an election. A node that knows
// another leader returns nil at once, and one that knows none waits for one.
//
// The leader asks each other voter once, the most up-to-date first, and waits an election timeout for each. If none takes over,
// the error is worth a retry. The last voter returns ErrRefused. Meanwhile, new writes wait and then get a NotLeaderError, and
// those already in the log may end in doubt.
func (n *Node) HandOver(ctx context.Context) error {
	err := n.submitChange(ctx, &change{isHandOver: true})
	if _, anotherLeads := err.(NotLeaderError); anotherLeads {
		return nil
	}
	return err
}

// errHandingOver tells submitChange to submit its call again. The call then waits until the hand-over has ended.
var errHandingOver = errors.New("handing over")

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
		return fmt.Errorf("%v still leads, because no other voter took over in time", l.config.ID)
	}
	if slices.ContainsFunc(untried, func(id core.NodeID) bool { return peers[id].Active }) {
		untried = slices.DeleteFunc(untried, func(id core.NodeID) bool { return !peers[id].Active })
	}
	best := slices.MaxFunc(untried, func(a, b core.NodeID) int { return cmp.Compare(peers[a].Match, peers[b].Match) })
	c.asked = append(c.asked, best)
	_ = l.core.TransferLeader(best)
	return errHandingOver
}
