package dist

import "context"

// runCancellable runs work that takes no context, such as brotli's encoder. If ctx is cancelled first, it
// returns that error at once, and the work runs to its end in the background. So the work must not write any file.
func runCancellable[T any](ctx context.Context, work func() (T, error)) (T, error) {
	var zero, result T
	if err := ctx.Err(); err != nil {
		return zero, err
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
		return zero, ctx.Err()
	}
}
