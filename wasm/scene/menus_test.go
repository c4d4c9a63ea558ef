package scene_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/panels"
	"glassraft/wasm/scene"
)

func TestTheClusterPanelOffersWhatFitsTheSelection(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ script, node, want string }{
		"nothing": {scenetest.LedCluster, "", "propose-key read add-clients partition cut link hostility power-cut add-node add-learner align palette"},
		"a follower": {
			scenetest.LedCluster, "2",
			"propose-key read read-local campaign transfer isolate cut link crash crash-torn pause demote remove snapshot disk-hang clock timeout palette",
		},
		"a node that is down": {scenetest.LedCluster + "crash 2\ncut 1 3\n", "2", "propose-key read read-local transfer isolate cut link heal restart demote remove wipe clock timeout palette"},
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

func TestThePaletteFindsALossyLinkOrSaysThatNothingMatches(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, scenetest.LedCluster, app.Act{ID: action.OpenPalette})
	pagetest.TypeQuery(t, m, "xyzzy")
	require.Equal(t, []string{"No action matches."}, scenetest.TextsOf(scene.Draw(m), "no-match"))
	for _, word := range []string{"slow", "lossy"} {
		pagetest.TypeQuery(t, m, word)
		require.Empty(t, scenetest.TextsOf(scene.Draw(m), "no-match"), word)
		require.Contains(t, scenetest.TextIn(scene.Draw(m), "palette.list"), "Slow or lossy link", word)
	}
	pagetest.Send(t, m, app.Submit{})
	require.Equal(t, []string{"Set"}, scenetest.TextsOf(scene.Draw(m), "dialog-submit"))
}
