package words_test

import (
	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
)

// stageStates looks at the walls, the conditions of nodes and the outcomes of requests, in large nodes and in small ones.
func (g *gatherer) stageStates() {
	for _, cluster := range []string{"add-nodes 5 voters=(1,2,3,4) learners=(5)", "add-nodes 10 voters=(1,2,3,4) learners=(5)"} {
		m := g.page()
		require.NoError(g.t, m.Session.Load("glassraft 1\nconfig async-storage-writes=true\n"+cluster+"\n"))
		for _, line := range []string{
			"propose 1 set x 1", "campaign 1", "process-ready 1", "stabilize", "propose 1 set x 2", "stabilize", "read 1 x", "stabilize",
			"clock 2 50%", "disk 3 10%", "disk 3 hang", "pause 4", "cut 1 2", "cut 2 1", "link 1 3 loss=10%", "partition 1,2,3", "heal", "partition 1",
			"propose 1 set x 3", "crash 1",
		} {
			require.NoError(g.t, m.Do(line), line)
			g.look(m)
			g.act(m, action.SelectNode, "1")
			g.look(m)
		}
	}
}
