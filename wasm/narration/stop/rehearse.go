package stop

import (
	"errors"

	"glassraft/core/history"
)

var errRollBack = errors.New("roll back")

// Rehearse calls do and returns its result, and then rolls back all of do's changes to the history. It lets callers
// look ahead.
func Rehearse[T any](h *history.History, do func() T) (result T) {
	_ = h.Try(func() error {
		result = do()
		return errRollBack
	})
	return result
}
