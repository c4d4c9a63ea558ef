package cli

import (
	"context"
	"fmt"
	"time"
)

// StopTimeout is how long a subcommand has after a signal to save its results and clean up. The limit is needed because a
// subcommand can't always notice the signal, for example while it waits for a pipe.
const StopTimeout = 1800 * time.Millisecond

// CleanupTimeout is the part of StopTimeout that a subcommand may spend on finishing its current work.
const CleanupTimeout = StopTimeout / 3

// RunInterruptibly runs a function that can't watch ctx itself. If ctx is cancelled, it returns without waiting for the
// function, since the process is about to end.
func RunInterruptibly(ctx context.Context, name string, do func() error) error {
	done := make(chan error, 1)
	go func() { done <- do() }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return fmt.Errorf("%s: %w", name, ErrInterrupted)
	}
}
