package scene_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/view"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/scene"
)

func TestEveryViewSaysThatANodeIsFar(t *testing.T) {
	t.Parallel()
	m := pagetest.ByEvents(pagetest.Leading(t))
	before := m.Session.Frame
	require.NoError(t, m.Do("distance 2 far"))
	require.Contains(t, view.Diff(before, m.Session.Frame), view.Change{Node: 2, What: "far", Before: "no", After: "yes"})
	require.Equal(t, "far: +40 ms", scenetest.WordsIn(scene.Draw(m), "tag.S2"))
	pagetest.Act(t, m, action.ShowTab, panels.TabInspector)
	pagetest.Act(t, m, action.SelectNode, "2")
	require.Equal(t, "far | yes", scenetest.Words(m, "node.far"))
	pagetest.Act(t, m, action.ToggleDiagram, "")
	require.Contains(t, scenetest.Words(m, "diagram"), "| far")
}
