package clustertest

import (
	"strings"
	"sync"
	"testing"

	"glassraft/core/internal/stack"
	"glassraft/core/verdict"
)

// testState is shared by all the clusters of one test.
type testState struct{ clusterFailed bool }

// runningTests maps the context of each running test to its *testState, because a testing.TB can't carry a value.
var runningTests sync.Map

func stateOfTest(t testing.TB) *testState {
	key := t.Context()
	state, isKnown := runningTests.LoadOrStore(key, &testState{})
	if !isKnown {
		t.Cleanup(func() { runningTests.Delete(key) })
	}
	return state.(*testState)
}

func (c *Cluster) markFailed() { c.hasFailed, c.test.clusterFailed = true, true }

// noticeFailure is called before each step. Only steps advance the run, so if the test has failed since the last one, as
// with t.Errorf, the run is still where that happened.
func (c *Cluster) noticeFailure() {
	if c.failedAt == nil && !c.failedBefore && c.t.Failed() {
		c.failedAt = new(c.runner.History().At())
	}
}

func (c *Cluster) fatalf(format string, args ...any) {
	c.t.Helper()
	c.markFailed()
	c.t.Fatalf(format, args...)
}

// finishTest runs when the test ends. It fails the test unless the run's verdict is a pass. It logs which checks were
// off and, if the test has failed, a report of the run. If the failure came from another cluster, it logs nothing.
// If it came from the test's own code, every cluster reports, because any of them may be the cause.
func (c *Cluster) finishTest() {
	c.t.Helper()
	if c.test.clusterFailed && !c.hasFailed {
		return
	}
	for _, gap := range c.unaskedChecks() {
		c.t.Log("note: " + gap)
	}
	c.noticeDirectCall()
	if c.directCall != nil { // The report would be misleading, because it can't include the direct call.
		c.markFailed()
		c.t.Errorf("%v", c.directCall)
		return
	}
	if c.ranToItsEnd() {
		c.fail("", c.verdict.Failures(nil))
	}
	if c.t.Failed() || stack.IsPanicking() {
		c.t.Log(c.report())
	}
}

func (c *Cluster) ranToItsEnd() bool { return !c.t.Failed() && !c.t.Skipped() && !stack.IsPanicking() }

// fail fails the test for each failure. name is that of the script, or "".
func (c *Cluster) fail(name string, failures []verdict.Failure) {
	c.t.Helper()
	for _, f := range failures {
		c.markFailed()
		c.t.Errorf("%s", strings.TrimSpace(f.In(name)))
	}
}
