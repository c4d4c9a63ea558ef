package session

import (
	"glassraft/core/history"
	"glassraft/core/script"
)

// StartGiven replaces the run with one that was constructed to end in given logs, and pauses there. h must have been made with
// NewObserver.
func (m *Model) StartGiven(h *history.History) error {
	return m.Start(script.NewRunnerIn(h, &script.File{}))
}
