package live

import (
	"context"
	"errors"
	"fmt"

	"glassraft/core"
	"glassraft/fsm"
)

// Write replicates a request of 1 byte to 64 KiB, and returns the machine's response. Only the leader takes it. A request that the machine
// rejects is no error, but a response with fsm.StatusError.
func (n *Node) Write(ctx context.Context, request string) (fsm.Response, error) {
	if err := checkSize("request", request); err != nil {
		return fsm.Response{}, err
	}
	return n.submit(&call{ctx: ctx, text: request})
}

// Read is a linearizable Get, at any member. It waits for a leader, and tries until the context ends. The key must not be empty.
func (n *Node) Read(ctx context.Context, key string) (value string, found bool, err error) {
	if err := checkSize("key", key); err != nil {
		return "", false, err
	}
	// raft doesn't repeat a lost read. Each attempt gets longer, in case the node is only slow.
	for patience := n.config.ElectionTimeout; ; patience += n.config.ElectionTimeout {
		attempt, cancel := context.WithTimeout(ctx, patience)
		r, err := n.submit(&call{ctx: attempt, text: key, isRead: true})
		cancel()
		_, lostLeader := err.(NotLeaderError)
		timedOut := err == context.DeadlineExceeded && ctx.Err() == nil
		if !lostLeader && !timedOut {
			return r.Value, r.Status == fsm.StatusValue, err
		}
		if _, err := n.WaitForLeader(ctx); err != nil {
			return "", false, err
		}
	}
}

func checkSize(what, text string) error {
	if len(text) == 0 || len(text) > core.RequestBytesMax {
		return refused("the %s has %d bytes (legal: 1 to %d)", what, len(text), core.RequestBytesMax)
	}
	return nil
}

// call is a write, a read or a change. The loop finishes each call that it takes from its queue.
type call struct {
	ctx    context.Context
	text   string
	isRead bool
	change *change

	handle *core.Handle // set once raft has the call
	done   chan error
}

// submit hands a call to the loop, and waits for its end.
func (n *Node) submit(c *call) (fsm.Response, error) {
	if err := c.ctx.Err(); err != nil {
		return fsm.Response{}, err
	}
	l := n.loop.Load()
	c.done = make(chan error, 1)
	if !l.calls.put(c) {
		return fsm.Response{}, context.Cause(l.ctx)
	}
	l.wake()
	select {
	case err := <-c.done:
		if err != nil {
			return fsm.Response{}, err
		}
		return c.handle.Result().Response, nil
	case <-c.ctx.Done():
		if l.calls.withdraw(c) {
			return fsm.Response{}, c.ctx.Err()
		}
		return fsm.Response{}, c.interrupted(c.ctx.Err())
	}
}

// interrupted returns the error for a call that raft may have, but has not answered.
func (c *call) interrupted(cause error) error {
	if c.isRead {
		return cause
	}
	if _, isDeposed := cause.(NotLeaderError); isDeposed {
		cause = errors.New("leadership was lost") // A NotLeaderError would invite a retry.
	}
	return fmt.Errorf("%w: %w", ErrInDoubt, cause)
}
