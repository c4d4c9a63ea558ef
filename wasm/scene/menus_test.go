package scene_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/panels"
	"glassraft/wasm/scene"
)

func TestTheClusterPanelOffersWhatFitsTheSelection(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ script, node, want string }{
		"nothing": {scenetest.LedCluster, "", "propose-key read add-clients partition cut hostility power-cut add-node add-learner align palette"},
		"a follower": {
			scenetest.LedCluster, "2",
			"propose-key read read-local campaign transfer isolate cut crash crash-torn pause demote remove snapshot disk-hang clock timeout palette",
		},
		"a node that is down": {scenetest.LedCluster + "crash 2\ncut 1 3\n", "2", "propose-key read read-local transfer isolate cut heal restart demote remove wipe clock timeout palette"},
	} {
		t.Run(name, func(t *testing.T) {
			m := scenetest.AfterScript(t, row.script)
			if row.node != "" {
				require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: row.node}))
			}
			require.NoError(t, m.Update(app.Act{ID: action.ShowTab, Arg: panels.TabCluster}))
			var offered []string
			for _, e := range scenetest.Drawn(scene.Draw(m), "menu.Cluster.") {
				if id := scenetest.Attr(e, "data-act"); id != "" {
					offered = append(offered, id)
				}
			}
			require.Equal(t, row.want, strings.Join(offered, " "))
		})
	}
}
