package clustertest_test

import (
	"testing"

	"glassraft/core/clustertest"
)

func TestRandomFaultsRepairOnlyTheirOwnWhileATestWaits(t *testing.T) {
	t.Parallel()
	c := clustertest.New(t, 5)
	c.Play("crash 5")
	c.Play("hostility cruel for=3s seed=7")
	for range 20 {
		c.WaitForLeader()
		c.Play("run for 1ms")
		if leader := c.WaitForLeader(); c.Node(leader).Up() && !c.Node(leader).Paused() {
			c.Play("crash %d", leader)
			c.Play("restart %d", leader)
		}
	}
	c.Play("run for 4s")
	c.Play("expect up = 4 and not S5.up")
}

func TestAPartitionIsTheTestsOwnEvenIfRandomFaultsHadMadeIt(t *testing.T) {
	t.Parallel()
	c := clustertest.New(t, 3)
	c.Play("hostility cruel for=3s seed=11")
	c.Play("run for 1s")
	c.Play("expect cut = 4")
	c.Partition(1)
	c.Play("run for 5s")
	c.Play("expect cut = 4")
}
