package clustertest

import (
	"sync"
	"testing"

	"glassraft/core/internal/machine"
	"glassraft/core/internal/stack"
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

func (c *Cluster) fatalf(format string, args ...any) {
	c.t.Helper()
	c.markFailed()
	c.t.Fatalf(format, args...)
}

// finishTest runs when the test ends. It fails the test if the checks can't be trusted. It logs which checks were
// incomplete and, if the test has failed, a report of the run. If the failure came from another cluster, it logs nothing.
// If it came from the test's own code, every cluster reports, because any of them may be the cause.
func (c *Cluster) finishTest() {
	c.t.Helper()
	if c.test.clusterFailed && !c.hasFailed {
		return
	}
	// Fail if the state machine rejected every write. A test may send invalid requests on purpose, so this applies only
	// if it uses simulated clients.
	if err := c.machine.CheckAccepted(); err != nil && len(c.cluster().Clients()) > 0 {
		c.markFailed()
		c.t.Errorf("nothing was tested: %v; the clients of add-clients send only key-value commands", err)
		return
	}
	for _, gap := range c.incompleteChecks() {
		c.t.Log("note: " + gap)
	}
	c.noticeDirectCall()
	switch {
	case c.directCall != nil: // The report would be misleading, because it can't include the direct call.
		c.markFailed()
		c.t.Errorf("%v", c.directCall)
	case c.t.Failed() || stack.IsPanicking():
		c.t.Log(c.report())
	case c.machine.SnapshotsDiffer():
		c.markFailed()
		c.t.Errorf("%s", machine.NeedsState("Machine.State"))
	}
}
