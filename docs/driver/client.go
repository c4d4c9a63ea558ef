package main

import (
	"context"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/fsm"
)

const attemptTimeout = 10 * tickInterval

// client makes one request at a time, and retries it until it succeeds or its context ends.
type client struct {
	cluster  *cluster
	name     string // of its session; no other client may ever use it
	sequence uint64
	turn     int // selects the node to ask
}

func (c *client) write(ctx context.Context, command string) (fsm.Response, error) {
	// Every attempt has the same sequence number, so the command takes effect only once. #lesson.exactly-once
	c.sequence++
	request := fsm.Request{Client: c.name, Sequence: c.sequence, Command: command}
	return c.retry(ctx, func(ctx context.Context, n *node) (fsm.Response, error) { return n.write(ctx, request) })
}

func (c *client) read(ctx context.Context, key string) (fsm.Response, error) {
	return c.retry(ctx, func(ctx context.Context, n *node) (fsm.Response, error) { return n.read(ctx, key) })
}

// readAt asks only one node, so it also waits until that node has caught up.
func (c *client) readAt(ctx context.Context, id uint64, key string) (fsm.Response, error) {
	return c.retry(ctx, func(ctx context.Context, _ *node) (fsm.Response, error) {
		return c.cluster.node(id).read(ctx, key)
	})
}

// replace swaps a member for a node that has just been added. The new node gets a vote only when it has caught up,
// and the old one goes last, so there are never fewer than three voters. #lesson.add-a-node
func (c *client) replace(ctx context.Context, old, added uint64) error {
	change := func(kind raftpb.ConfChangeType, id uint64) error {
		_, err := c.retry(ctx, func(ctx context.Context, n *node) (fsm.Response, error) {
			return n.changeMembers(ctx, kind, id)
		})
		return err
	}
	if err := change(raftpb.ConfChangeAddLearnerNode, added); err != nil {
		return err
	}
	if _, err := c.readAt(ctx, added, "any key"); err != nil {
		return err
	}
	if err := change(raftpb.ConfChangeAddNode, added); err != nil {
		return err
	}
	return change(raftpb.ConfChangeRemoveNode, old)
}

// attemptFunc sends a request to one node.
type attemptFunc func(context.Context, *node) (fsm.Response, error)

// retry tries one node after the other. The next request begins with the node that responded.
func (c *client) retry(ctx context.Context, attempt attemptFunc) (fsm.Response, error) {
	for ; ctx.Err() == nil; c.turn++ {
		nodes := c.cluster.all()
		attemptCtx, cancel := context.WithTimeout(ctx, attemptTimeout)
		response, err := attempt(attemptCtx, nodes[c.turn%len(nodes)])
		cancel()
		if err == nil {
			return response, nil
		}
		time.Sleep(tickInterval)
	}
	return fsm.Response{}, ctx.Err()
}
