package command_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// downNodes lists the nodes that are down, and the links that are cut.
func downNodes(x *pagetest.Tab) string {
	c, down := x.Session.History().Cluster(), []core.NodeID{}
	for _, n := range c.Nodes() {
		if !n.Up() {
			down = append(down, n.ID())
		}
	}
	return fmt.Sprint(down, c.LinksApart())
}

func TestRandomFaultsLeaveTheUsersFaultsInPlace(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(*pagetest.Tab) *pagetest.Tab{
		"their time is over": func(x *pagetest.Tab) *pagetest.Tab { require.NoError(t, x.Do("run for 3s")); return x },
		"End the faults":     func(x *pagetest.Tab) *pagetest.Tab { x.Act(action.EndFaults); return x },
		"new faults after a reload": func(x *pagetest.Tab) *pagetest.Tab {
			x = x.Reload()
			setFaults(x, "level", "rough", "for", "1")
			require.NoError(t, x.Do("run for 2s"))
			return x
		},
	} {
		x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion)
		require.NoError(t, x.Do("crash 1"))
		require.NoError(t, x.Do("cut 2 3"))
		own := downNodes(x)
		setFaults(x, "level", "cruel", "for", "3")
		require.NoError(t, x.Forward(20))
		require.NoError(t, x.Do("run for 1s"))
		require.NotEqual(t, own, downNodes(x), "there are random faults to repair")
		require.Equal(t, own, downNodes(end(x)), name)
	}
}

func TestACrashIsTheUsersEvenWhereARandomFaultMadeItBefore(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion)
	require.NoError(t, x.Do("hostility rough for=3s"))
	require.NoError(t, x.Do("run until not S1.up"))
	h := x.Session.History()
	random := h.At()
	require.NoError(t, x.Session.Seek(h.Parent(random)))
	require.NoError(t, x.Do("crash 1"))
	require.NoError(t, x.Do("run for 4s"))
	require.Equal(t, "[S1] []", downNodes(x))

	events := h.Len()
	require.NoError(t, x.Session.Seek(h.Parent(random)))
	require.NoError(t, x.Forward(3))
	require.Equal(t, events, h.Len(), "going forward again follows the user's branch")
	require.Equal(t, history.User, h.Origin(h.Line()[h.Depth(random)-1]).Actor)

	require.NoError(t, x.Session.Seek(random))
	require.NoError(t, x.Do("hostility rough for=1s"))
	require.NoError(t, x.Do("run for 2s"))
	require.Equal(t, "[] []", downNodes(x))
}

func TestOptionsOnAddNodesAddToTheClusters(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, "config prevote=true\nadd-nodes 1 voters=(1)\n")
	require.NoError(t, m.Do("add-nodes 1 checkquorum=true"))
	require.NoError(t, m.Do("add-nodes 1 prevote=false"))
	require.NoError(t, m.Session.Load(m.Session.Script()))
	nodes := m.Session.History().Cluster().Nodes()
	require.Equal(t, " prevote=true checkquorum=true", nodes[1].Options().String())
	require.Empty(t, nodes[2].Options().String())
}
