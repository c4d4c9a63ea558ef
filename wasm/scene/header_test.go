package scene_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

func TestTheHomePageSaysWhatTheCourseCovers(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "", func(s *app.Start) { s.Visit.Home = true })
	require.Contains(t, scenetest.TextIn(scene.Draw(x.Model), "way.lessons"), "votes, log entries, applies and snapshots")
}
