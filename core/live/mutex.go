package live

import (
	"context"
	"time"
)

// mutex is a lock that a caller can stop waiting for, because a slow machine may hold it for long. Its capacity is 1.
type mutex chan struct{}

func (m mutex) lock()   { m <- struct{}{} }
func (m mutex) unlock() { <-m }

// lockUntil returns the context's error if that ends before the lock is free.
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
