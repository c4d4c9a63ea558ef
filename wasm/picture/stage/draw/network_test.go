package draw_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// scaleOf returns the factor by which an element is scaled.
func scaleOf(t require.TestingT, e vdom.Element) float64 {
	_, rest, ok := strings.Cut(scenetest.Attr(e, "transform"), "scale(")
	if !ok {
		return 1
	}
	factor, _, _ := strings.Cut(rest, ")")
	return scenetest.Number(t, factor)
}

func TestAWallStandsForAllCutLinks(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"partition 1,2 | 3,4,5", "partition 1 | 2 | 3 | 4 | 5"} {
		s := scenetest.Elements(scene.Draw(scenetest.AfterScript(t, ledBy1(5)+line+"\n")))
		require.Contains(t, s, "wall.0")
		require.NotContains(t, s, "link.2.3")
	}
}

// The arrow at a link that is cut in one direction runs into the wall, in that direction.
func TestArrowOfAHalfCutLink(t *testing.T) {
	t.Parallel()
	for _, link := range []core.LinkID{{From: 1, To: 2}, {From: 2, To: 1}} {
		s := scenetest.Elements(scene.Draw(scenetest.AfterScript(t, scenetest.ThreeNodes+fmt.Sprintf("cut %d %d\n", link.From, link.To))))
		require.Equal(t, fmt.Sprintf("%v cannot reach %v", link.From, link.To), s["link.1.2.title"].Text)
		_, turn, _ := strings.Cut(scenetest.Attr(s["link.1.2.arrow"], "transform"), "rotate(")
		turn, _, _ = strings.Cut(turn, ")")
		from, to := ground(t, s, link.From), ground(t, s, link.To)
		require.InDelta(t, math.Atan2(to.y-from.y, to.x-from.x)*180/math.Pi, scenetest.Number(t, turn), 0.2)
	}
}

// A link on which only the latency has changed is a plain line. A link that loses or reorders messages looks damaged.
func TestOnlyUnusualLinksAreDrawn(t *testing.T) {
	t.Parallel()
	const paced = scenetest.ThreeNodes + "link 1 3 latency-min-us=5000 latency-max-us=5000\n"
	s := scene.Draw(scenetest.AfterScript(t, paced, app.Act{ID: action.SelectNode, Arg: "1"}, app.Act{ID: action.ShowTab, Arg: panels.TabInspector}))
	require.Equal(t, "S1 to S3: takes 5 ms; back: as usual", scenetest.Elements(s)["link.1.3.title"].Text)
	require.Contains(t, scenetest.TextIn(s, ui.RootInspector), "to S3takes 5 ms")
	require.NotContains(t, scenetest.Elements(s), "link.1.2")

	for line, class := range map[string]string{
		"link 1 3 loss=10%": "link lossy",
		"link 3 1 latency-min-us=9000 latency-max-us=9000": "link paced",
		"link 3 1 reorder=10%":                             "link lossy",
		"cut 1 3":                                          "link half",
		"cut 1 3\ncut 3 1":                                 "link cut",
	} {
		require.Equal(t, class, scenetest.Attr(scenetest.Elements(scene.Draw(scenetest.AfterScript(t, paced+line+"\n")))["link.1.3"], "class"), line)
	}
}

func TestOnlyAStepIsAnimated(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, ledBy1(5))
	look := func() [2]string {
		s := scenetest.Elements(scene.Draw(m))
		return [2]string{scenetest.Attr(s[ui.RootStage], "data-smooth"), scenetest.Attr(s["wall.0.bricks"], "class")}
	}
	require.NoError(t, m.Do("partition 1,3 | 2,4,5"))
	require.Equal(t, [2]string{"yes", "wall growing"}, look())
	require.NoError(t, m.Update(app.Resize{Root: ui.RootStage, Size: stage.Size{Width: 600, Height: 400}}))
	require.Empty(t, look()[0])
	end := m.Session.Frame.Event
	require.NoError(t, m.Seek(1))
	require.NoError(t, m.Seek(end))
	require.Equal(t, [2]string{"", "wall"}, look())
}

func TestScreenReadersHearOfWallsAndLinks(t *testing.T) {
	t.Parallel()
	s := scenetest.Elements(scene.Draw(scenetest.AfterScript(t, ledBy1(5)+"partition 1,2 | 3,4,5\ncut 3 4\n")))
	require.Equal(t, "A wall divides the network: S1 and S2; S3, S4 and S5", scenetest.Attr(s["walls"], "aria-label"))
	require.Equal(t, "S3 cannot reach S4", scenetest.Attr(s["link.3.4"], "aria-label"))
}

func TestInRowsADotStopsAtTheWall(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, ledBy1(5)+"partition 1,2 | 3,4,5\ntick-heartbeat 1\nprocess-ready 1\n")
	pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: stage.Size{Width: 390, Height: 412}})
	plan, dots := m.Stage.Plan(), scenetest.WithAttr(scene.Draw(m), "data-testid", "message")
	require.True(t, plan.HasRows())
	require.Len(t, dots, 4)
	for _, dot := range dots {
		_, y := scenetest.Place(t, dot)
		require.Less(t, y, plan.Walls[0].From.Y)
	}
}
