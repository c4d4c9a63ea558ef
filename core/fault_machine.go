package core

import (
	"bytes"
	"errors"
	"fmt"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core/internal/stack"
	"glassraft/core/say"
	"glassraft/fsm"
)

// MachineFailure explains why a node's state machine took the node down: one of its
// methods panicked or returned an error other than fsm.ErrAlreadyApplied. If the node
// continued without the entry or the snapshot, the nodes' machines would differ.
type MachineFailure struct {
	Node    NodeID
	Method  MachineMethod
	Entry   LogID  // the entry passed to Apply; for other methods, the last entry that the snapshot or machine includes
	Request string // the request passed to Apply, or the key passed to Get
	Reason  string // the text of the panic or the error
	// Stack is the stack trace of a panic, down to the method; "" for an error. It is not
	// part of traces and fingerprints, which are the same on every platform.
	Stack string

	cause error // the error that the method returned; nil if it panicked
}

// MachineMethod is a method of fsm.StateMachine that can fail.
type MachineMethod uint8

const (
	MachineApply MachineMethod = iota
	MachineRestore
	MachineSnapshot
	MachineGet // optional; see Node.Get
)

// String returns the method's name.
func (m MachineMethod) String() string {
	return enumName("MachineMethod", m, []string{"Apply", "Restore", "Snapshot", "Get"})
}

// Error returns the reason with the node and the entry, followed by the stack trace on
// further lines, if there is one.
func (f *MachineFailure) Error() string {
	about := fmt.Sprintf("snapshot up to entry %v", f.Entry)
	switch f.Method {
	case MachineApply:
		about = fmt.Sprintf("entry %v, %q", f.Entry, clipToLine(f.Request))
	case MachineGet:
		about = fmt.Sprintf("key %q", clipToLine(f.Request))
	}
	text := fmt.Sprintf("%v's state machine %s: %s (%s)", f.Node, f.verb(), f.Reason, about)
	if f.Stack != "" {
		text += "\n" + f.Stack
	}
	return text
}

// Unwrap returns the machine's own error; nil for a panic.
func (f *MachineFailure) Unwrap() error { return f.cause }

func (f *MachineFailure) verb() say.Text {
	verb := say.Text("failed")
	if f.Stack != "" {
		verb = say.Text("panicked")
	}
	if f.Method != MachineApply {
		// Translators: {failed} is "failed" or "panicked", said of a state machine. {method} is a name in its source.
		return say.Fill("{failed} in {method}", verb, say.Verbatim(f.Method.String()))
	}
	return verb
}

// MachineFailure returns why the node's state machine took it down; nil if it did not,
// or if the node is up again.
func (n *Node) MachineFailure() *MachineFailure { return n.failure }

// applyToMachine applies a request to the state machine. If the machine fails, the node goes
// down, with a reason that does not blame the library.
func (n *Node) applyToMachine(e LogEntry) (response Response, skippedBy uint64, err error) {
	failure := callMachine(func() error {
		if kv, isKV := n.machine.(*fsm.KV); isKV {
			response, skippedBy, err = kv.ApplyOrSkip(n.applyIndex(e.ID.Index), e.Data)
		} else {
			response, err = n.machine.Apply(n.applyIndex(e.ID.Index), defensiveCopy(n.machine, e.Data))
		}
		return err
	})
	if failure == nil || errors.Is(err, fsm.ErrAlreadyApplied) {
		return response, skippedBy, err
	}
	failure.Node, failure.Method, failure.Entry, failure.Request = n.id, MachineApply, e.ID, string(e.Data)
	panic(failure)
}

// defensiveCopy copies bytes that are passed to or returned by a state machine, because a user's machine might modify
// them while the log or a message still refers to them. fsm.KV is trusted not to, so it needs no copy.
func defensiveCopy(machine fsm.StateMachine, data []byte) []byte {
	if _, isKV := machine.(*fsm.KV); isKV {
		return data
	}
	return bytes.Clone(data)
}

// readMachine returns the state machine's answer to a read, or its panic.
func (n *Node) readMachine(key string) (Response, *MachineFailure) {
	response := Response{Status: fsm.StatusNotFound}
	failure := callMachine(func() error {
		if value, found := n.Get(key); found {
			response = Response{Status: fsm.StatusValue, Value: value}
		}
		return nil
	})
	if failure != nil {
		failure.Node, failure.Method, failure.Entry, failure.Request = n.id, MachineGet, n.logIDAt(n.applied), key
	}
	return response, failure
}

// restoreMachine loads a leader's snapshot into the state machine. If the machine fails, the node
// goes down, as in applyToMachine.
func (n *Node) restoreMachine(snap *raftpb.Snapshot) {
	failure := callMachine(func() error { return n.machine.Restore(defensiveCopy(n.machine, snap.GetData())) })
	if failure == nil {
		return
	}
	meta := snap.GetMetadata()
	failure.Node, failure.Method = n.id, MachineRestore
	failure.Entry = LogID{Term: Term(meta.GetTerm()), Index: Index(meta.GetIndex())}
	panic(failure)
}

// machineFromSnapshot returns a new machine with the state in a snapshot that ends at index. The error
// is a *MachineFailure.
func (n *Node) machineFromSnapshot(snapshot []byte, index Index) (fsm.StateMachine, error) {
	machine := n.config.Machine()
	failure := callMachine(func() error { return machine.Restore(defensiveCopy(machine, snapshot)) })
	if failure == nil {
		return machine, nil
	}
	failure.Node, failure.Method, failure.Entry = n.id, MachineRestore, n.logIDAt(index)
	return nil, failure
}

// snapshotOwnMachine returns a snapshot of the node's state machine; see snapshotMachine.
func (n *Node) snapshotOwnMachine() ([]byte, error) { return n.snapshotMachine(n.machine, n.applied) }

// snapshotMachine returns a snapshot of a machine that has applied the entries up to index. The
// error is a *MachineFailure, or wraps raft.ErrSnapshotTemporarilyUnavailable.
func (n *Node) snapshotMachine(machine fsm.StateMachine, index Index) (data []byte, err error) {
	failure := callMachine(func() error {
		data, err = machine.Snapshot()
		return err
	})
	if failure == nil || errors.Is(err, raft.ErrSnapshotTemporarilyUnavailable) {
		return defensiveCopy(machine, data), err
	}
	failure.Node, failure.Method, failure.Entry = n.id, MachineSnapshot, n.logIDAt(index)
	return nil, failure
}

// logIDAt returns the id of the entry at an index, with term 0 if the entry is not on disk.
func (n *Node) logIDAt(index Index) LogID {
	term, _ := n.store.Term(uint64(index))
	return LogID{Term: Term(term), Index: index}
}

// handleSnapshotError handles an error from snapshotMachine during an event. If the machine returned
// an error, the event fails with it. If it panicked and the node is up, the node goes down.
func (n *Node) handleSnapshotError(err error) error {
	if failure, is := err.(*MachineFailure); is && failure.Stack != "" && n.rn != nil {
		n.handlePanic(failure)
		return nil
	}
	return err
}

// callMachine calls a method of a state machine, and converts an error or a panic into a MachineFailure.
func callMachine(method func() error) (failure *MachineFailure) {
	defer func() {
		if r := recover(); r != nil {
			failure = &MachineFailure{Reason: fmt.Sprint(r), Stack: stack.OfMachine().String()}
		}
	}()
	if err := method(); err != nil {
		return &MachineFailure{Reason: err.Error(), cause: err}
	}
	return nil
}
