package live

import (
	"context"
	"errors"
	"fmt"

	"glassraft/core"
	"glassraft/fsm"
)

// Write replicates a request of 1 byte to 64 KiB, and returns the state machine's response. It must be called on the
// leader. If the state machine rejects the request, Write returns the response, which has fsm.StatusError, together
// with ErrRefused.
func (n *Node) Write(ctx context.Context, request string) (fsm.Response, error) {
	if err := checkSize("request", request); err != nil {
		return fsm.Response{}, err
	}
	response, err := n.submit(call{ctx: ctx, text: request})
	if response.Status == fsm.StatusError {
		return response, refused("%s", response.Value)
	}
	return response, err
}

func checkSize(what, text string) error {
	if len(text) == 0 || len(text) > core.RequestBytesMax {
		return refused("a %s must be 1 to %d bytes long, but this one has %d", what, core.RequestBytesMax, len(text))
	}
	return nil
}

// call is a write, a membership change or a leadership transfer. The loop sends one result on done for each call that
// it takes from the queue. After that it must not touch the call, which may be reused.
type call struct {
	ctx    context.Context
	text   string
	change *change // nil for a write

	handle *core.Handle // set once the call is proposed
	done   chan error
}

// submit hands a call to the loop, and waits for its result.
func (n *Node) submit(request call) (fsm.Response, error) {
	if err := request.ctx.Err(); err != nil {
		return fsm.Response{}, err
	}
	l := n.loop.Load()
	c, isReused := n.callPool.Get().(*call)
	if !isReused {
		c = &call{done: make(chan error, 1)}
	}
	request.done = c.done
	*c = request
	if !l.calls.put(c) {
		return fsm.Response{}, context.Cause(l.ctx)
	}
	l.wake()
	select {
	case err := <-c.done:
		defer n.callPool.Put(c) // Not in the case below, where the loop may still be using c.
		if err != nil {
			return fsm.Response{}, err
		}
		return c.handle.Result().Response, nil
	case <-c.ctx.Done():
		if l.calls.withdraw(c) {
			return fsm.Response{}, c.ctx.Err()
		}
		return fsm.Response{}, inDoubt(c.ctx.Err())
	}
}

// inDoubt returns the error for a call that may have been proposed, but whose outcome is unknown.
func inDoubt(cause error) error {
	if _, isDeposed := cause.(NotLeaderError); isDeposed {
		cause = errors.New("leadership was lost") // A NotLeaderError would invite a retry.
	}
	return fmt.Errorf("%w: %w", ErrInDoubt, cause)
}
