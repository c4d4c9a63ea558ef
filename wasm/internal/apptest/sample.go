package apptest

import (
	"testing"

	"pgregory.net/rapid"
)

// CheckSome is like rapid.Check, but calls a costly property in only about one of n checks, where n is a power of two. rapid draws
// which ones, so that it can still repeat and shrink a failure. A TestSlow test should do all of them, with CheckAll.
func CheckSome(t *testing.T, n int, property func(*rapid.T)) {
	t.Helper()
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		for i := n; i > 1; i /= 2 {
			if rapid.Bool().Draw(t, "left out") {
				return
			}
		}
		property(t)
	})
}

// CheckAll is rapid.Check for a test whose name starts with TestSlow.
func CheckAll(t *testing.T, property func(*rapid.T)) {
	t.Helper()
	Slow(t)
	rapid.Check(t, property)
}

// Slow begins a test whose name starts with TestSlow: it runs in parallel with others, and not with -short.
func Slow(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("takes seconds")
	}
	t.Parallel()
}
