package e2e_test

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/site/sitetest"
	"glassraft/wasm/app"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/ui"
	"glassraft/web"
)

func TestFirstStageIsArrangedLikeThePrograms(t *testing.T) {
	t.Parallel()
	built := sitetest.Shared(t)
	var tests []moduleTest
	for _, link := range []string{"lesson.first-election", "lesson.a-write", "lesson.figure-7", "lesson.two-leaders"} {
		script := fmt.Sprintf("compare(%s, %s)", built.Read(t, "first/"+link+".en.json"), tablePlaces(t, link))
		tests = append(tests, moduleTest{link, script, ""})
	}
	runModuleTests(t, `
		const { chooseStage } = load("first-stage.js");
		const compare = ({ picture }, places) => places
			.filter(([width, height, place]) => chooseStage(picture.wide, { width, height }).place !== place)
			.forEach((wrong) => log(wrong));`, tests)
}

// tablePlaces returns where the program puts a lesson's table on stages of many sizes, as a JSON list of [width, height, place].
func tablePlaces(t *testing.T, link string) []byte {
	t.Helper()
	m, err := app.New(app.DefaultCluster())
	require.NoError(t, err)
	m.Course.Lessons = web.Lessons()
	window := browser.Window{Clock: func() int64 { return 0 }}
	require.NoError(t, m.Update(app.Start{Window: window, Visit: navigation.Visit{Fragment: link}}))
	var places [][]any
	for i := range 2000 {
		size := stage.Size{Width: 280.7 + float64(i*617%1999), Height: 160.7 + float64(i*419%1201)}
		require.NoError(t, m.Update(app.Resize{Root: ui.RootStage, Size: size}))
		places = append(places, []any{size.Width, size.Height, m.Stage.Plan().TablePlace()})
	}
	text, err := json.Marshal(places)
	require.NoError(t, err)
	return text
}
