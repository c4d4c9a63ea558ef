package apptest_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/wasm/internal/apptest"
)

// If CheckSome never called its property, the tests that use it would pass whatever the code does.
func TestCheckSomeCallsThePropertyInSomeChecks(t *testing.T) {
	if testing.Short() {
		t.Skip("too few checks for a ratio")
	}
	all, some := 0, 0
	rapid.Check(t, func(*rapid.T) { all++ })
	apptest.CheckSome(t, 4, func(*rapid.T) { some++ })
	require.Greater(t, some, all/20)
	require.Less(t, some, all/2)
}
