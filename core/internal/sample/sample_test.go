package sample_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core/internal/sample"
)

// If Quarter never called its property, the tests that use it would pass whatever the code does.
func TestQuarterCallsThePropertyInSomeChecks(t *testing.T) {
	if testing.Short() {
		t.Skip("too few checks for a ratio")
	}
	all, some := 0, 0
	rapid.Check(t, func(*rapid.T) { all++ })
	sample.Quarter(t, func(*rapid.T) { some++ })
	require.Greater(t, some, all/20)
	require.Less(t, some, all*11/20)
}
