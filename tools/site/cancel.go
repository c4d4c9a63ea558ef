package site

import "context"

// unlessCancelled returns the results of work that can't watch a context, such as brotli's. If ctx is cancelled first, it
// returns that error at once, and the work runs to its end in the background. So the work must not write any file.
func unlessCancelled[T any](ctx context.Context, work func() (T, error)) (T, error) {
	var none, result T
	if err := ctx.Err(); err != nil {
		return none, err
	}
	done := make(chan error, 1)
	go func() {
		var err error
		result, err = work()
		done <- err
	}()
	select {
	case err := <-done:
		return result, err
	case <-ctx.Done():
		return none, ctx.Err()
	}
}
