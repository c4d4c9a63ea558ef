//go:build unix

package suite

import (
	"runtime"
	"syscall"
	"testing"
	"time"
)

// ReportRatio calls base and other once in each iteration of a benchmark. It reports other's processor time as a
// multiple of base's, under the name unit. Unlike elapsed time, processor time changes little on a busy machine.
func ReportRatio(b *testing.B, unit string, base, other func()) {
	var baseTime, otherTime time.Duration
	for b.Loop() {
		baseTime += processorTimeOf(b, base)
		otherTime += processorTimeOf(b, other)
	}
	b.ReportMetric(float64(otherTime)/float64(baseTime), unit)
	b.ReportMetric(float64(otherTime)/float64(b.N), "cpu-ns/op")
}

func processorTimeOf(b *testing.B, f func()) time.Duration {
	now := func() time.Duration {
		var usage syscall.Rusage
		if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
			b.Fatal(err)
		}
		return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	runtime.GC() // Don't charge f for earlier garbage.
	start := now()
	f()
	return now() - start
}
