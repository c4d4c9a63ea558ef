package draw_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
)

// The stages of free play in windows of 390 × 664, 360 × 640 and 390 × 844.
var uprightSizes = []stage.Size{{Width: 390, Height: 410}, {Width: 360, Height: 386}, {Width: 390, Height: 578}}

func TestOnlyFreePlayWithFewNodesHasATriangleOnAPhone(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		nodes int
		size  stage.Size
		want  string
	}{
		"three nodes":   {3, uprightSizes[0], "below"},
		"a small phone": {3, uprightSizes[1], "below"},
		"four nodes":    {4, uprightSizes[0], "rows"},
		"a low stage":   {3, stage.Size{Width: 375, Height: 350}, "rows"},
		"sideways":      {3, stage.Size{Width: 544, Height: 310}, "rows"},
	} {
		m := scenetest.AfterScript(t, ledBy1(row.nodes))
		pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: row.size})
		require.Equal(t, row.want, m.Stage.Plan().TablePlace(), name)
	}
	require.True(t, scenetest.LessonAt(t, "a-write.3", uprightSizes[0]).Stage.Plan().HasRows())
}

func TestACountStandsOnItsOwnSideOfTheWall(t *testing.T) {
	t.Parallel()
	const twoLeaders = "campaign %[1]d\nstabilize\npartition %[1]d\ncampaign %[2]d\nstabilize\n" +
		"propose %[1]d set x 2\nstabilize\npropose %[2]d set x 3\nrun until S%[2]d.commit = 3\n"
	for _, leaders := range [][2]int{{1, 2}, {1, 3}, {2, 1}, {2, 3}, {3, 1}, {3, 2}} {
		old, newer := leaders[0], leaders[1]
		m := scenetest.AfterScript(t, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\n"+fmt.Sprintf(twoLeaders, old, newer))
		for _, size := range uprightSizes {
			pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: size})
			elements, plan := scenetest.Elements(scene.Draw(m)), m.Stage.Plan()
			wall := plan.Walls[0]
			isRightOfWall := func(p stage.Pixel) bool { return p.Plus(wall.From, -1).Dot(wall.From.Direction(wall.To).Right()) > 0 }
			for i, node := range []int{min(old, newer), max(old, newer)} {
				caption := elements[fmt.Sprintf("band.%d.caption", i)]
				var at stage.Pixel
				_, err := fmt.Sscanf(scenetest.Attr(caption, "transform"), "translate(%f,%f)", &at.X, &at.Y)
				require.NoError(t, err)
				require.Equal(t, isRightOfWall(plan.Nodes[node-1]), isRightOfWall(at), "S%d of %v in %v", node, leaders, size)
			}
		}
	}
}
