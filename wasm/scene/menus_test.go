package scene_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

func TestTheClusterMenuOffersWhatFitsTheSelection(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ script, node, want string }{
		"nothing": {scenetest.LedCluster, "", "propose-key read add-clients add-node add-learner partition cut hostility power-cut align palette"},
		"a follower": {
			scenetest.LedCluster, "2",
			"propose-key read read-local campaign transfer demote remove isolate cut crash crash-torn pause snapshot disk-hang clock timeout palette",
		},
		"a node that is down": {scenetest.LedCluster + "crash 2\ncut 1 3\n", "2", "propose-key read read-local transfer demote remove isolate cut heal restart wipe clock timeout palette"},
	} {
		t.Run(name, func(t *testing.T) {
			m := scenetest.AfterScript(t, row.script)
			if row.node != "" {
				require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: row.node}))
			}
			require.NoError(t, m.Update(app.Act{ID: action.ToggleMenu, Arg: action.ClusterMenu}))
			var offered []string
			for _, e := range scenetest.Drawn(scene.Draw(m), "menu.Cluster.") {
				if id := scenetest.Attr(e, "data-act"); id != "" && id != string(action.ToggleMenu) {
					offered = append(offered, id)
				}
			}
			require.Equal(t, row.want, strings.Join(offered, " "))
		})
	}
}
