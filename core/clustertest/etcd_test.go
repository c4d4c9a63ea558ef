package clustertest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/clustertest"
)

// With S3 down, a commit needs the leader's own copy. At 1%, its write takes 100 to 500 ms.
func TestOnEtcdsSettingsALeaderCountsItsCopyOnlyAfterItsWrite(t *testing.T) {
	t.Parallel()
	c := clustertest.New(t, 3, "etcd")
	require.Equal(t, 1000, c.Node(1).Options().ElectionTick)
	c.Play("run for 50ms")
	c.Crash(3)
	c.Play("disk 1 1%")
	c.Do(core.Propose{Node: 1, Request: "set x 1"})
	c.Play("run for 50ms")
	c.Play("expect S1.commit = 1")
	c.Play("run for 500ms")
	c.Play("expect S1.commit = 2")
}
