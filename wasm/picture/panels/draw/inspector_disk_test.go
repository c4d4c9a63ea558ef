package draw_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

func TestTheInspectorShowsTheDisksOwnCommitIndex(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, "config async-storage-writes=true\n"+pagetest.Three+"campaign 1\nstabilize\ndisk 1 hang\npropose 1 set x 1\nrun for 100ms\n")
	pagetest.Click(t, m, action.SelectNode, "1")
	pagetest.Press(t, m, action.Inspect)
	elements := scenetest.Elements(scene.Draw(m))
	require.Equal(t, "2", elements["memory.commit index.value"].Text)
	require.Equal(t, "1", elements["disk.commit index.value"].Text)
}
