package live

import (
	"context"
	"time"
)

// mutex is a lock whose callers can give up waiting, since a slow state machine may hold it for a long time. Create it
// with capacity 1.
type mutex chan struct{}

func (m mutex) lock()   { m <- struct{}{} }
func (m mutex) unlock() { <-m }

// lockUntil acquires the lock, or returns ctx.Err() if ctx ends first.
func (m mutex) lockUntil(ctx context.Context) error {
	select {
	case m <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// lockWithin reports whether it got the lock in time.
func (m mutex) lockWithin(wait time.Duration) bool {
	select {
	case m <- struct{}{}: // The usual case needs no timer.
		return true
	default:
	}
	select {
	case m <- struct{}{}:
		return true
	case <-time.After(wait):
		return false
	}
}
