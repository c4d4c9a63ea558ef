package live

import (
	"errors"
	"fmt"

	"glassraft/core"
)

// A failed write or change had no effect, unless its error wraps ErrInDoubt. Test for that first.
var (
	ErrInDoubt = errors.New("in doubt")     // it may have taken effect, or still do so; retry a write only with a session
	ErrRefused = errors.New("refused")      // for example, because the request is too long
	ErrStopped = errors.New("node stopped") // by Stop, or by a failure that the error wraps too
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
