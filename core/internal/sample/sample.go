package sample

import (
	"testing"

	"pgregory.net/rapid"
)

// Quarter is like rapid.Check, but calls the property in about a quarter of the checks. rapid draws which ones, so that it can
// still repeat and shrink a failure. The test runs in parallel with others.
func Quarter(t *testing.T, property func(*rapid.T)) {
	t.Helper()
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		first, second := rapid.Bool().Draw(t, "left out"), rapid.Bool().Draw(t, "left out")
		if !first && !second {
			property(t)
		}
	})
}

// All is rapid.Check for a test whose name starts with TestSlow. The test runs in parallel with others, and not with -short.
func All(t *testing.T, property func(*rapid.T)) {
	t.Helper()
	if testing.Short() {
		t.Skip("does many random runs")
	}
	t.Parallel()
	rapid.Check(t, property)
}
