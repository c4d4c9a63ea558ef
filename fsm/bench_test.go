//go:build unix

package fsm_test

import (
	"testing"

	"glassraft/fsm"
	"glassraft/tools/suite"
)

// BenchmarkAppend reports the cost of 100,000 rounds of requests as a multiple of the cost of 10,000.
func BenchmarkAppend(b *testing.B) {
	for _, row := range []struct {
		name     string
		requests []string
	}{
		{"one key", []string{"append x 0123456789"}},
		{"two keys with reads", []string{"append x abc", `append y "d e f "`, "get x", "cas y old new"}},
	} {
		b.Run(row.name, func(b *testing.B) {
			apply := func(rounds int) {
				kv := fsm.NewKV()
				for range rounds {
					for _, request := range row.requests {
						response, err := kv.Apply(kv.LastApplied()+1, []byte(request))
						if err != nil || response.Status == fsm.StatusError {
							b.Fatal(response, err)
						}
					}
				}
			}
			suite.ReportRatio(b, "10x/1x", func() { apply(10_000) }, func() { apply(100_000) })
		})
	}
}
