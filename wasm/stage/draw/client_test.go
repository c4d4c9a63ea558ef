package draw_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

func TestTheClientShowsItsLastThreeRequests(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, ledBy1(5)+"read 1 x\nstabilize\npropose 1 set y 2\ncrash 1\ncampaign 2\nstabilize\npropose 2 set z 3\n")
	s := scene.Draw(m)
	require.Equal(t, "Client / read x / 1 from S1 / y=2 / in doubt / z=3 / waiting for S2", scenetest.WordsIn(s, "client"))
	require.Equal(t, "y=2: in doubt, the node crashed ", scenetest.Elements(s)["client.row.1.title"].Text)
	_, end, _ := strings.Cut(scenetest.Attr(scenetest.Elements(s)["client.lines"], "d"), "L")
	x, y, _ := strings.Cut(end, " ")
	require.InDelta(t, 0, circle{scenetest.Number(t, x), scenetest.Number(t, y), 0}.apart(ground(t, scenetest.Elements(s), 2)), 5, "the line leads to S2")

	require.NoError(t, m.Do("stabilize"))
	require.NotContains(t, scenetest.Elements(scene.Draw(m)), "client.lines")

	require.NoError(t, m.Update(app.Resize{Root: ui.RootStage, Size: stage.Size{Width: 372, Height: 286}}))
	require.Equal(t, "Client / y=2 / in doubt / z=3 / ok from S2", scenetest.WordsIn(scene.Draw(m), "client"), "a phone has room for two")
}

func TestTheClientOpensTheReasons(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, ledBy1(3)+"propose 1 set y 2\ncrash 1\n", app.Act{ID: action.SelectNode, Arg: "2"}, app.Act{ID: action.SelectClient})
	require.NoError(t, m.Forward(1))
	require.Contains(t, scenetest.TextIn(scene.Draw(m), ui.RootInspector), "the node crashed")
}
