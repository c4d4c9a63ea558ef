package find_test

import (
	"runtime/debug"
	"testing"
)

// Searches allocate much and keep little, so collecting garbage less often saves a quarter of the processor time.
func TestMain(m *testing.M) {
	debug.SetGCPercent(400)
	m.Run()
}
