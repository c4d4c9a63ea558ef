//go:build unix

package clustertest_test

import (
	"testing"

	"glassraft/core"
	"glassraft/core/clustertest"
	"glassraft/tools/suite"
)

// BenchmarkAppendAndRead reports the cost of 10,000 rounds of an append and a read, as a multiple of the cost of 1,000.
func BenchmarkAppendAndRead(b *testing.B) {
	for _, row := range []struct {
		name, request string
		reader        core.NodeID
	}{
		{"digits", "append x 0123456789", 1},
		{"quoted text at a follower", `append x "é, ü "`, 2},
	} {
		b.Run(row.name, func(b *testing.B) {
			play := func(rounds int) {
				c := clustertest.New(b, 3)
				for range rounds {
					c.Write(1, row.request)
					c.Read(row.reader, "x")
				}
			}
			suite.ReportRatio(b, "10x/1x", func() { play(1000) }, func() { play(10_000) })
		})
	}
}
