package draw_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

// The picture shows the majorities that each text talks about, and no others.
func TestTheHomePageDrawsItsMajorities(t *testing.T) {
	t.Parallel()
	m, err := app.New(app.DefaultCluster())
	require.NoError(t, err)
	require.NoError(t, m.Update(app.Start{Window: browser.Window{Clock: func() int64 { return 0 }}, Visit: navigation.Visit{Home: true}}))
	m.Appearance.ReducedMotion = true
	bands := func() []string {
		s := scene.Draw(m)
		return []string{scenetest.WordsIn(s, "band.0.caption"), scenetest.WordsIn(s, "band.1.caption")}
	}
	require.Equal(t, []string{"", ""}, bands())
	pagetest.Press(t, m, action.LessonContinue)
	require.Equal(t, []string{"stored x=5 / majority: 3 of 5", ""}, bands())
	pagetest.Press(t, m, action.LessonContinue)
	require.Equal(t, []string{"stored x=5 / majority: 3 of 5", "voted for S5 / only 2 of 5"}, bands())
	pagetest.Press(t, m, action.LessonContinue)
	require.Equal(t, []string{"stored x=5 / majority: 3 of 5", "voted for S3 / majority: 3 of 5"}, bands())
}
