package live

import (
	"errors"
	"fmt"

	"glassraft/core"
)

// A failed write or membership change had no effect, unless its error wraps ErrInDoubt. An error can wrap more than one
// of these, so test for ErrInDoubt first.
var (
	// ErrInDoubt means that the request may have taken effect, or may still do so. Retry a write only if it has a
	// client name and a sequence number.
	ErrInDoubt = errors.New("in doubt")
	// ErrRefused means that retrying won't help, for example because the request is too long or the state machine has
	// rejected it.
	ErrRefused = errors.New("refused")
	// ErrStopped means that Stop was called or the node failed. After a failure, the error also wraps the cause.
	ErrStopped = errors.New("node stopped")
)

// NotLeaderError means that the request had no effect. Retry at the node in the field Leader, which is 0 if none is known.
type NotLeaderError struct{ Leader core.NodeID }

func (e NotLeaderError) Error() string {
	if e.Leader == 0 {
		return "not the leader, and no leader is known"
	}
	return "not the leader: ask " + e.Leader.String()
}

func refused(format string, args ...any) error {
	return fmt.Errorf("%w: %w", ErrRefused, fmt.Errorf(format, args...))
}

// withRemedy adds advice to the error of a state machine that couldn't restore a snapshot. That snapshot has already
// replaced the node's log, so every restart begins with it.
func withRemedy(err error) error {
	if failure, is := errors.AsType[*core.MachineFailure](err); is && failure.Method == core.MachineRestore {
		return fmt.Errorf("%w (if Restart keeps failing, the snapshot is damaged: remove this member, and add a node with a new ID)", err)
	}
	return err
}
