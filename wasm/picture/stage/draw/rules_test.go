package draw_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/scene"
)

func TestThePageSaysWhichRulesAreOff(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"config without=one-vote\nadd-nodes 3 voters=(1,2,3)":                          "Raft is broken on purpose:  | a node may vote for several candidates in one term  | Replay with a correct Raft",
		"config without=one-vote,one-change\nadd-nodes 3 voters=(1,2,3)":               "Raft is broken on purpose:  | without the rule “One vote per term”; without the rule “One change at a time”  | Replay with a correct Raft",
		"add-nodes 2 voters=(1,2,3)\nadd-nodes 1 without=one-vote":                     "Raft is broken on purpose:  | a node may vote for several candidates in one term (S3)  | Replay with a correct Raft",
		"config without=one-vote break=vote-not-persisted\nadd-nodes 3 voters=(1,2,3)": "Raft is broken on purpose:  | a node may vote for several candidates in one term ",
	} {
		m := scenetest.AfterScript(t, "glassraft 1\n"+text+"\n", app.Act{ID: action.SelectNode, Arg: "3"}, app.Act{ID: action.ShowTab, Arg: panels.TabInspector})
		require.Equal(t, want, scenetest.Words(m, "cluster.rules"))
		require.Contains(t, scenetest.Words(m, "node"), "one-vote: a node may vote for several candidates in one term")
		require.NoError(t, m.Update(app.Act{ID: action.FixDriver}))
		require.Empty(t, scenetest.Drawn(scene.Draw(m), "cluster.rules"))
	}
}
