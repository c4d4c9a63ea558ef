package clustertest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/clustertest"
)

func TestAPartitionLastsAfterRandomFaults(t *testing.T) {
	t.Parallel()
	for _, time := range []string{"1s", "3s"} {
		c := clustertest.New(t, 3)
		c.Play("hostility rough for=1s seed=7")
		c.Play("run for " + time)
		leader := c.WaitForLeader()
		c.Partition(leader)
		write := c.Do(core.Propose{Node: leader, Request: "set x lost"})
		c.Play("run for 1s")
		require.False(t, write.Done() && write.Result().Outcome == core.Answered, "a leader that is cut off committed a write")
	}
}
