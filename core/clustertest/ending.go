package clustertest

import (
	"sync"
	"testing"

	"glassraft/core/internal/stack"
)

// testState is what the clusters of one test know of each other.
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

// finishTest logs the notes, and the report if the test has failed. If no cluster has failed it, any of them may be the cause.
func (c *Cluster) finishTest() {
	c.t.Helper()
	if c.test.clusterFailed && !c.hasFailed {
		return
	}
	// A test may send invalid requests on purpose, but not through simulated clients.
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
	case c.directCall != nil: // The story and the link would miss that call.
		c.t.Log("note: " + c.directCall.Error())
	case c.t.Failed() || stack.IsPanicking():
		c.t.Log(c.report())
	}
}
