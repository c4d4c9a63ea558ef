package coretest

import (
	"flag"
	"runtime/debug"
	"testing"
)

// Main is a TestMain that collects garbage less often. Random runs allocate a lot of short-lived memory, so this saves
// about a fifth of their CPU time. Benchmarks keep the default.
func Main(m *testing.M) {
	flag.Parse()
	if flag.Lookup("test.bench").Value.String() == "" {
		debug.SetGCPercent(800)
	}
	m.Run()
}
