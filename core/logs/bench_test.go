//go:build unix

package logs_test

import (
	"fmt"
	"runtime"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// The time and the memory must grow in proportion to the lines.
func BenchmarkExplain(b *testing.B) {
	for _, kind := range []struct {
		name  string
		quiet int
	}{{"usual", 1000}, {"only elections", 0}} {
		for _, lines := range []int{1000, 10_000, 100_000, 500_000} {
			b.Run(fmt.Sprintf("%s/%d lines", kind.name, lines), func(b *testing.B) {
				all := flapping(lines, kind.quiet)
				var before, after runtime.MemStats
				runtime.GC()
				runtime.ReadMemStats(&before)
				var r *logs.Reader
				start := processorTime(b)
				for b.Loop() {
					r = read(b, all)
					_, err := r.Explain(logs.Options{})
					require.NoError(b, err)
				}
				b.ReportMetric(float64(processorTime(b)-start)/float64(b.N*lines), "cpu-ns/line")
				runtime.GC()
				runtime.ReadMemStats(&after)
				b.ReportMetric((float64(after.HeapAlloc)-float64(before.HeapAlloc))/float64(lines), "B-kept/line")
				runtime.KeepAlive(r)
				runtime.KeepAlive(all)
			})
		}
	}
}

// processorTime returns how long the processors have worked for this process, in nanoseconds.
// Unlike the time that has passed, it is the same on a busy machine.
func processorTime(b *testing.B) int64 {
	b.Helper()
	var usage syscall.Rusage
	require.NoError(b, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return usage.Utime.Nano() + usage.Stime.Nano()
}
