package stop

import (
	"errors"

	"glassraft/core/history"
)

var errRollBack = errors.New("roll back")

// Rehearse returns the result of do, and always undoes what do has done to the history.
func Rehearse[T any](h *history.History, do func() T) (result T) {
	_ = h.Try(func() error {
		result = do()
		return errRollBack
	})
	return result
}
