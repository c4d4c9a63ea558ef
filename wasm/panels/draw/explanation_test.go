package draw_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

// A long explanation is set in a smaller size, so that its end is not cut off.
func TestLongExplanationsAreSmaller(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Session.Load("glassraft 1\nconfig async-storage-writes=true\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\npropose 1 set x 7\n"))
	said, _ := scenetest.Find(scene.Draw(m), "headline.said")
	require.Equal(t, "said", scenetest.Attr(said, "class"))
	require.NoError(t, m.Do("crash 1"))
	require.Greater(t, len(m.Session.Explanation.Sentence), 200)
	said, _ = scenetest.Find(scene.Draw(m), "headline.said")
	require.Equal(t, "said long", scenetest.Attr(said, "class"))
}
