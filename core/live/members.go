package live

import (
	"context"
	"errors"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// Members returns the configuration that the node has applied. A stopped node has none.
func (n *Node) Members() core.Membership {
	n.mu.Lock()
	defer n.mu.Unlock()
	return core.MembershipOf(n.core.Membership().Raft()) // a copy
}

// AddLearner adds a member without a vote. It refuses to demote a voter. The member has caught up once a Read succeeds there.
// Like every change, it needs the leader, and its errors are those of a write.
func (n *Node) AddLearner(ctx context.Context, id core.NodeID) error {
	return n.changeMember(ctx, raftpb.ConfChangeAddLearnerNode, id)
}

// AddVoter promotes a learner, or adds a voter. That voter counts towards the majority even if it isn't running.
func (n *Node) AddVoter(ctx context.Context, id core.NodeID) error {
	return n.changeMember(ctx, raftpb.ConfChangeAddNode, id)
}

// Remove removes a member, which runs but answers no reads until you stop it.
// A leader doesn't remove itself: it hands over to another voter, and returns a NotLeaderError that names its successor.
// Call Remove again there.
func (n *Node) Remove(ctx context.Context, id core.NodeID) error {
	return n.changeMember(ctx, raftpb.ConfChangeRemoveNode, id)
}

type change struct {
	kind      raftpb.ConfChangeType
	id        core.NodeID
	handOvers int // how many voters have been asked to take over
}

// errHandingOver tells changeMember to submit its call again. The call then waits until the hand-over has ended.
var errHandingOver = errors.New("handing over")

func (n *Node) changeMember(ctx context.Context, kind raftpb.ConfChangeType, id core.NodeID) error {
	for handOvers := 0; ; {
		_, err := n.submit(&call{ctx: ctx, change: &change{kind, id, handOvers}})
		switch {
		case err == errHandingOver:
			handOvers++
		case handOvers > 0 && err == NotLeaderError{}: // The successor has yet to win.
			if _, err := n.WaitForLeader(ctx); err != nil {
				return err
			}
		default:
			return err
		}
	}
}

// proposeChange passes a change to raft, or begins a hand-over if it would remove the leader.
func (l *loop) proposeChange(c *change) (*core.Handle, error) {
	// A demoted voter goes on getting entries. With the longest log, it would block those who still need its vote.
	if c.kind == raftpb.ConfChangeAddLearnerNode && slices.Contains(l.core.Membership().Voters, c.id) {
		return nil, refused("%v is a voter already", c.id)
	}
	if c.kind == raftpb.ConfChangeRemoveNode && c.id == l.config.ID {
		return nil, l.handOver(c.handOvers)
	}
	h, err := l.core.ProposeChange(c.kind, c.id)
	if err != nil {
		return nil, refused("%w", err)
	}
	entry, _ := h.Entry()
	l.barrier = entry.Index
	return h, nil
}

// handOver asks the next voter to take over. raft gives that up after an election timeout.
func (l *loop) handOver(failed int) error {
	isSelf := func(id core.NodeID) bool { return id == l.config.ID }
	others := slices.DeleteFunc(slices.Clone(l.core.Membership().Voters), isSelf)
	switch {
	case len(others) == 0:
		return refused("%v is the last voter", l.config.ID)
	case failed >= len(others):
		return refused("%v leads, and no other voter took over", l.config.ID)
	}
	_ = l.core.TransferLeader(others[failed])
	return errHandingOver
}
