package live

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"

	"glassraft/core"
	"glassraft/fsm"
)

// strictMachine wraps the user's state machine, and returns an error if the machine treats a new entry as already
// applied. core.Node would accept that silently, and acknowledge a write that had no effect. The wrapper also hides the
// machine's Get method from core.Node; see startRound.
type strictMachine struct {
	fsm.StateMachine
	highest *uint64 // the highest index that the node has ever applied; a restart applies entries again
}

func (m strictMachine) Apply(index uint64, request []byte) (fsm.Response, error) {
	if index <= *m.highest {
		return m.StateMachine.Apply(index, request)
	}
	last := m.LastApplied()
	response, err := m.StateMachine.Apply(index, request)
	if index <= last || errors.Is(err, fsm.ErrAlreadyApplied) {
		return fsm.Response{}, fmt.Errorf("it skips a new entry as already applied, and its LastApplied is %d", last)
	}
	if err == nil {
		*m.highest = index
	}
	return response, err
}

// getter is the optional method of a machine that Read and Get need.
type getter interface {
	Get(key string) (string, bool)
}

// machine returns the user's machine; nil while the node is down. The caller holds the lock.
func (n *Node) machine() fsm.StateMachine {
	m, _ := n.core.Machine().(strictMachine)
	return m.StateMachine
}

// get calls the machine's Get, and stops the node if that panics. The caller holds the lock.
func (n *Node) get(key string) (value string, found bool, err error) {
	defer func() {
		if r := recover(); r != nil {
			l := n.loop.Load()
			l.fail(&core.MachineFailure{
				Node:    n.config.ID,
				Method:  core.MachineGet,
				Request: key,
				Reason:  fmt.Sprint(r),
				Stack:   string(debug.Stack()),
			})
			err = context.Cause(l.ctx)
		}
	}()
	if m, hasGet := n.machine().(getter); hasGet {
		value, found = m.Get(key)
	}
	return value, found, nil
}
