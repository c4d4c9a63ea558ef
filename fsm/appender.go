package fsm

import (
	"bytes"
	"fmt"
	"strconv"
)

// Appender is a StateMachine that accepts any text: its state is all requests joined together. etcd/raft's own
// interaction tests use such a machine, and propose arbitrary text.
type Appender struct {
	state       []byte
	lastApplied uint64
}

var _ Cloner = (*Appender)(nil)

// NewAppender returns an empty machine.
func NewAppender() *Appender { return &Appender{} }

// Apply appends the request and returns StatusOK. It returns ErrAlreadyApplied as StateMachine.Apply does.
func (a *Appender) Apply(index uint64, request []byte) (Response, error) {
	if index <= a.lastApplied {
		return Response{}, fmt.Errorf("%w: index %d, last applied %d", ErrAlreadyApplied, index, a.lastApplied)
	}
	a.state = append(a.state, request...)
	a.lastApplied = index
	return Response{Status: StatusOK}, nil
}

// State returns everything appended so far. Callers must not modify it.
func (a *Appender) State() []byte { return a.state }

// Snapshot returns the last applied index, a newline and the state.
func (a *Appender) Snapshot() ([]byte, error) {
	return append(strconv.AppendUint(nil, a.lastApplied, 10), append([]byte{'\n'}, a.state...)...), nil
}

// Restore replaces the state with that of a snapshot. It returns ErrBadSnapshot if the bytes are not in the format
// that Snapshot writes.
func (a *Appender) Restore(snapshot []byte) error {
	head, state, found := bytes.Cut(snapshot, []byte{'\n'})
	last, err := strconv.ParseUint(string(head), 10, 64)
	if !found || err != nil || strconv.FormatUint(last, 10) != string(head) {
		return fmt.Errorf("%w: it does not begin with an index", ErrBadSnapshot)
	}
	a.state, a.lastApplied = bytes.Clone(state), last
	return nil
}

// MarshalJSON returns an error, as KV.MarshalJSON does.
func (Appender) MarshalJSON() ([]byte, error) { return nil, errNoJSON }

// LastApplied returns the index of the last applied entry.
func (a *Appender) LastApplied() uint64 { return a.lastApplied }

// Clone returns an independent copy of the machine.
func (a *Appender) Clone() StateMachine {
	return &Appender{state: bytes.Clone(a.state), lastApplied: a.lastApplied}
}
