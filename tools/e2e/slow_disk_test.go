package e2e_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

func TestASlowLeadersEntryIsInMemoryOnlyUntilItsWriteEnds(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.stepByEvents()
	// S2 has stored the entry long before S1 has.
	startWrite := func(p *page) {
		p.callText("load", "glassraft 1\nconfig etcd\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\ncrash 3\n")
		require.Equal(t, "etcd’s Raft settings", p.text("cluster-options"))
		if !p.exists("log.1.disk") {
			p.press("view-storage")
		}
		p.clickNode(1)
		p.menu("disk")
		p.submit(field{"speed", "1%"})
		require.Equal(t, "disk 1 1%", p.lastLine())
		p.request("set x 5")
		p.press("propose")
		p.pressUntil(func(f frame) bool { e, has := f.Nodes[1].Log.At(2); return has && e.OnDisk })
		require.Contains(t, p.attribute("log.1.2", "class"), "unsaved")
		require.Contains(t, p.text("log.1.disk"), "1%")
		require.NotContains(t, p.attribute("log.2.2", "class"), "unsaved")
		require.Equal(t, core.Index(1), p.frame().Nodes[0].Commit)
	}

	p.run("the write ends", func(t *testing.T, p *page) {
		startWrite(p)
		end := p.frame().Nodes[0].WritesUntil
		f := p.pressUntil(func(f frame) bool { return f.Nodes[0].Commit == 2 })
		require.Equal(t, end, f.Now)
		require.NotContains(t, p.attribute("log.1.2", "class"), "unsaved")
	})

	p.run("a crash comes first", func(t *testing.T, p *page) {
		startWrite(p)
		p.press("crash")
		p.key("r") // Restart has replaced Crash, so a click would be the second half of a double click.
		require.Equal(t, "restart 1", p.lastLine())
		require.False(t, p.exists("log.1.2"))
		require.True(t, p.exists("log.2.2"))
	})
}
