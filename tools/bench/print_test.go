package bench_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/bench"
)

func TestPrintPutsThePlatformsSideBySide(t *testing.T) {
	t.Parallel()
	native := bench.Platform{Name: "native", Report: bench.Report{
		Workloads:  []bench.WorkloadResult{{Name: "bare loop", Nodes: 3, EventsPerSecond: 9000, NsPerMessage: 800, Ratio: 1}},
		History:    bench.HistoryResult{IdleSpeed: 1850, SeekP95Ms: 1.42},
		Conditions: []bench.ConditionResult{{ShortEntries: 1000, LongEntries: 10_000, ShortMs: 12, LongMs: 121, Ratio: 10.1}},
		States:     5432,
	}}
	wasm := native
	wasm.Name = "wasm"
	wasm.Workloads = []bench.WorkloadResult{{Name: "bare loop", Nodes: 3, EventsPerSecond: 4000, NsPerMessage: 1700, Ratio: 1}}
	wasm.History.IdleSpeed = 440

	for _, row := range []struct {
		name      string
		platforms []bench.Platform
		want      []string
	}{
		{"one", []bench.Platform{native}, []string{
			"nodes             native events/s  ns/message  ratio",
			"    3  bare loop             9000         800   1.00",
			"idle virtual seconds per second  1850.0  1200 native, 300 wasm",
			"ms to 10000 entries     121",
		}},
		{"two", []bench.Platform{native, wasm}, []string{
			"nodes             native events/s  ns/message  ratio  wasm events/s  ns/message  ratio",
			"    3  bare loop             9000         800   1.00           4000        1700   1.00",
			"idle virtual seconds per second  1850.0  440.0  1200 native, 300 wasm",
			"ratio    10.1  10.1  at most 12",
			"different states    5432  5432  the same",
		}},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			var out strings.Builder
			bench.Print(&out, row.platforms...)
			for _, want := range row.want {
				require.Contains(t, out.String(), want)
			}
		})
	}
}
