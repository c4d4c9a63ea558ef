package suite

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
)

// Rehearse runs a test that may fail, without failing t. It returns what the test has printed.
func Rehearse(t testing.TB, test func(testing.TB)) (output string, failed bool) {
	r := &rehearsal{TB: t}
	var running sync.WaitGroup
	running.Go(func() {
		defer func() { // As in package testing, the cleanups run before a panic fails the test.
			for _, cleanup := range slices.Backward(r.cleanups) {
				cleanup()
			}
			if reason := recover(); reason != nil {
				r.Errorf("panic: %v", reason)
			}
		}()
		test(r)
	})
	running.Wait()
	return r.output.String(), r.failed
}

// rehearsal records the calls that package clustertest makes. All others reach the real test.
type rehearsal struct {
	testing.TB
	output   strings.Builder
	failed   bool
	cleanups []func()
}

func (r *rehearsal) Cleanup(f func())  { r.cleanups = append(r.cleanups, f) }
func (r *rehearsal) Failed() bool      { return r.failed }
func (r *rehearsal) Log(args ...any)   { fmt.Fprintln(&r.output, args...) }
func (r *rehearsal) Fatal(args ...any) { r.Fatalf("%s", fmt.Sprint(args...)) }

func (r *rehearsal) Errorf(format string, args ...any) {
	r.Log(fmt.Sprintf(format, args...))
	r.failed = true
}

func (r *rehearsal) Fatalf(format string, args ...any) {
	r.Errorf(format, args...)
	runtime.Goexit()
}
