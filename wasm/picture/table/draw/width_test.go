package draw_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// randomLesson returns a lesson with 3 to 7 nodes. Every second one has clients.
func randomLesson(seed uint64) string {
	var choices uint64
	oneOf := func(texts ...string) string {
		choices++
		return texts[core.Draw(seed, choices, 0, 0)%uint64(len(texts))]
	}
	nodes := 3 + seed%5
	text := "glassraft 1\n" + oneOf("", "config etcd\n") +
		fmt.Sprintf("add-nodes %d voters=(%s)\ncampaign 1\nstabilize\n", nodes, "1,2,3,4,5,6,7"[:2*nodes-1])
	for range 2 {
		text += oneOf("", "propose 1 set x 1\n", "propose 1 @anna/1 append favourite tea\n", "propose 1 set greeting good-morning-to-all-of-you\n")
	}
	text += "stabilize\nsay The cluster is ready.\n"
	if seed%2 == 0 {
		text += "add-clients 3\n"
	}
	return text + "run for 200ms\nsay Time passes.\n" +
		oneOf("shut-down 1\n", "crash 1\n", "crash 1\nwipe-disk 1\n") + "run for 200ms\nsay S1 is down.\n" +
		oneOf("", "restart 1\nrun for 100ms\nsay S1 is back.\n")
}

// isHidden reports whether the style sheets hide an element and its children, or all but the dot of a message.
func isHidden(e vdom.Element) bool {
	class := scenetest.Attr(e, "class")
	return class == "hit" || class == "entry merged" || scenetest.Attr(e, "data-form") == "dot"
}

// cutOff returns the keys of the texts, rectangles and circles that cross the left or the right edge of the picture.
func cutOff(t *testing.T, m *app.Model) (keys []string) {
	type transform struct{ shift, scale float64 }
	roots := []string{ui.RootLinks, ui.RootNodes, ui.RootMessages, ui.RootLogs, ui.RootLogMarks}
	transforms, view := map[string]transform{}, m.Stage.Plan().View
	for _, root := range roots {
		transforms[root] = transform{scale: 1}
	}
	for _, e := range drawn(m).All() {
		at, isInPicture := transforms[e.Parent]
		if slices.Contains(roots, e.Key) {
			at = transform{scale: 1}
		} else if !isInPicture || isHidden(e) {
			continue
		}
		if moves := scenetest.Attr(e, "transform"); strings.HasPrefix(moves, "translate(") {
			x, _ := scenetest.Place(t, e)
			at.shift += x * at.scale
			if _, scale, isScaled := strings.Cut(moves, "scale("); isScaled {
				at.scale *= scenetest.Number(t, scale[:strings.IndexAny(scale, " )")])
			}
		}
		transforms[e.Key] = at
		number := func(name string) float64 { return scenetest.Number(t, cmp.Or(scenetest.Attr(e, name), "0")) }
		var left, width float64
		switch classes := strings.Fields(scenetest.Attr(e, "class")); {
		case e.Tag == "svg:rect":
			left, width = number("x"), number("width")
		case e.Tag == "svg:circle":
			left, width = number("cx")-number("r"), 2*number("r")
		case e.Tag == "svg:text":
			left, width = number("x"), stage.TextWidth(e.Text, number("font-size"))*stage.RegularWidth
			if slices.Contains(classes, "end") || slices.Contains(classes, "beside") {
				left -= width
			} else if !slices.Contains(classes, "start") {
				left -= width / 2
			}
		default:
			continue
		}
		if at.shift+left*at.scale < view.Left-1 || at.shift+(left+width)*at.scale > view.Right+1 {
			keys = append(keys, e.Key+" "+e.Text)
		}
	}
	return keys
}

func TestAnyLessonFitsTheWidthOfItsPicture(t *testing.T) {
	t.Parallel()
	sizes := []stage.Size{{Width: 320, Height: 250}, {Width: 360, Height: 420}, {Width: 390, Height: 300}, {Width: 430, Height: 480}, {Width: 876, Height: 450}}
	for seed := range uint64(suite.Size(10, 80)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			lesson := randomLesson(seed)
			m := pagetest.Opened(t, lesson)
			for i := range m.Lessons.Player().StepNames() {
				require.NoError(t, m.Lessons.GoToCommand(m.Lessons.Player().CursorAtStep(i+1)))
				for range 2 {
					for _, size := range sizes {
						pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: size})
						where := fmt.Sprintf("step %d at %v, presented: %v\n%s", i+1, size, m.Appearance.Presenting, lesson)
						require.Empty(t, cutOff(t, m), where)
						require.GreaterOrEqual(t, m.Stage.Plan().Scale, stage.ScaleMin, where)
					}
					pagetest.Press(t, m, action.TogglePresenting)
				}
			}
		})
	}
}

func TestClientsValuesLeaveAPhoneRoomForTheLogs(t *testing.T) {
	t.Parallel()
	m := lessonAfter(t, phone, "propose 1 set x 1\nadd-clients 3\nrun for 400ms\nsay The clients write.\n")
	l := m.Table.Layout()
	require.Positive(t, l.StateWidth)
	require.Greater(t, l.Width-l.ColumnsLeft(), l.StateWidth)
}
