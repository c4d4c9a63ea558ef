package clustertest_test

import (
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/clustertest"
	"glassraft/fsm"
)

// These examples are tests, because a cluster needs a *testing.T.

// missWrite lets a node miss a write while it is down.
func missWrite(c *clustertest.Cluster, node core.NodeID, request string) {
	c.Crash(node)
	c.Write(c.WaitForLeader(), request)
	c.Restart(node)
}

func TestExampleANodeCatchesUp(t *testing.T) {
	t.Parallel()
	c := clustertest.New(t, 3)
	missWrite(c, 3, "set x 5")
	require.Less(t, c.Node(3).Applied(), c.Node(1).Applied())
	c.Play("run until S3.applied = S1.applied")
	require.Equal(t, "5", c.Read(3, "x").Value)
}

func TestExampleTheLeaderResendsLostEntries(t *testing.T) {
	t.Parallel()
	c := clustertest.New(t, 3)
	write := c.Do(core.Propose{Node: 1, Request: "set x 5"})
	c.Do(core.Ready{Node: 1})
	for len(c.InFlight()) > 0 {
		c.Do(core.Drop{Msg: c.InFlight()[0].ID})
	}
	c.WaitUntil(write.Done)
	require.Equal(t, core.Answered, write.Result().Outcome)
}

func TestExampleAStaleReadIsExpected(t *testing.T) {
	t.Parallel()
	c := clustertest.New(t, 3, "without=read-majority")
	c.ExpectViolation(check.Linearizability)
	c.Write(1, "set x old")
	c.Partition(1)
	c.Write(c.WaitForLeader(), "set x new")
	require.Equal(t, "old", c.Read(1, "x").Value)
}

func TestExampleAPanicIsExpected(t *testing.T) {
	t.Parallel()
	c := clustertest.New(t, 1)
	c.ExpectPanic("removed all voters")
	c.Play("propose-conf-change 1 r1")
	c.Play("stabilize")
	require.False(t, c.Node(1).Up())
}

// The model has one key, x. It takes "append x a" and "get x".
func TestExampleEveryCheckOfAStateMachine(t *testing.T) {
	t.Parallel()
	c := clustertest.NewOf(t, 3, clustertest.Machine{
		New:     func() fsm.StateMachine { return fsm.NewKV() },
		State:   func(m fsm.StateMachine) string { x, _ := m.(*fsm.KV).Get("x"); return x },
		Retries: true,
		Model: porcupine.Model{
			Init: func() any { return "" },
			Step: func(x, request, response any) (bool, any) {
				if request == "get x" {
					return response.(fsm.Response).Value == x, x
				}
				return true, x.(string) + "a"
			},
		},
	})
	missWrite(c, 1, "@alice/1 append x a")
	c.Write(c.WaitForLeader(), "@alice/1 append x a") // a retry
	require.Equal(t, "a", c.Read(1, "x").Value)
}

func TestExampleStepsAfterAScript(t *testing.T) {
	t.Parallel()
	c := clustertest.PlayScript(t, `glassraft 1
add-nodes 3 voters=(1,2,3)
run until leader != none
crash leader
`)
	c.Write(c.WaitForLeader(), "set x 1")
}
