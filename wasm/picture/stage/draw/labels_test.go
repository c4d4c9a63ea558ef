package draw_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
	"glassraft/web"
)

// label is a shape on the stage that holds words: a rectangle whose corners are rounded. A node is one, too.
type label struct {
	scenetest.Rect
	corner float64
}

// gap returns the distance between two labels; it is negative if they overlap.
func (a label) gap(b label) float64 {
	corners := a.corner + b.corner
	dx, dy := max(a.Left-b.Right, b.Left-a.Right)+corners, max(a.Top-b.Bottom, b.Top-a.Bottom)+corners
	if dx < 0 && dy < 0 {
		return max(dx, dy) - corners
	}
	return math.Hypot(max(dx, 0), max(dy, 0)) - corners
}

// labelsOf returns the labels in a scene: nodes, pills, tags and the captions of bands. It
// also checks that the words of each are inside it.
func labelsOf(t require.TestingT, s vdom.Scene) (labels []label) {
	// wordsWidth estimates the width of a text in a wide typeface.
	wordsWidth := func(e vdom.Element, size float64) float64 {
		return stage.TextWidth(strings.TrimSpace(e.Text), size)
	}
	for _, g := range s {
		key := g.Key()
		kind, _, _ := strings.Cut(key, ".")
		if !slices.Contains([]string{"node", "msg", "cause", "band", "tag"}, kind) {
			continue
		}
		all := vdom.Scene{g}.All()
		if scenetest.Attr(all[0], "data-form") == "dot" {
			continue
		}
		var x, y, scale float64
		for _, e := range all {
			if e.Tag == "svg:g" && scenetest.Attr(e, "transform") != "" {
				x, y = scenetest.Place(t, e)
				scale = scaleOf(t, e)
			}
			value := func(name string) float64 { return scenetest.Number(t, scenetest.Attr(e, name)) }
			switch class := scenetest.Attr(e, "class"); {
			case class == "body":
				r := (value("r") + 2.5) * scale // with the timer
				labels = append(labels, label{scenetest.Rect{Name: key, Left: x - r, Top: y - r, Right: x + r, Bottom: y + r}, r})
			case class == "outer pill", kind == "tag" && e.Tag == "svg:rect":
				left, top := x+value("x"), y+value("y")
				labels = append(labels, label{scenetest.Rect{Name: e.Key, Left: left, Top: top, Right: left + value("width"), Bottom: top + value("height")}, value("rx")})
			case e.Tag != "svg:text", kind == "tag":
			case kind == "band":
				half := stage.TextWidth(lineOf(all, e), value("font-size")) * 0.47
				x := x
				if strings.HasSuffix(class, " end") {
					x -= half
				} else if strings.HasSuffix(class, " start") {
					x += value("x") + half
				}
				labels = append(labels, label{scenetest.Rect{Name: e.Key, Left: x - half, Top: y + value("y") - 11, Right: x + half, Bottom: y + value("y") + 3}, 0})
			case class == "label":
				pill := labels[len(labels)-1]
				require.Less(t, wordsWidth(e, value("font-size")), pill.Right-pill.Left, e.Text)
			case strings.HasSuffix(class, " beside"):
				size, right := value("font-size")*scale, x+scale*besideX(t, e)
				left, bottom := right-wordsWidth(e, size)*stage.RegularWidth*squeezeOf(t, e), y+value("y")*scale
				labels = append(labels, label{scenetest.Rect{Name: e.Key, Left: left, Top: bottom - 0.75*size, Right: right, Bottom: bottom}, 0})
			case kind == "node":
				size := value("font-size")
				require.Less(t, math.Hypot(wordsWidth(e, size)*squeezeOf(t, e)/2, max(value("y"), 0.6*size-value("y"))), 48.0, "%q leaves its node", e.Text)
			}
		}
	}
	return labels
}

// squeezeOf returns the factor for the width of a text's letters.
func squeezeOf(t require.TestingT, e vdom.Element) float64 {
	_, rest, isSqueezed := strings.Cut(scenetest.Attr(e, "transform"), "scale(")
	if !isSqueezed {
		return 1
	}
	return scenetest.Number(t, strings.TrimSuffix(rest, " 1)"))
}

// besideX returns where a text beside a disc ends, in the node's own units.
func besideX(t require.TestingT, e vdom.Element) float64 {
	x, _, _ := strings.Cut(strings.TrimPrefix(scenetest.Attr(e, "transform"), "translate("), ",")
	return scenetest.Number(t, x)
}

// requireLabelsApart checks that every label is on the stage and covers no other. It counts the labels by their kind.
func requireLabelsApart(t require.TestingT, m *app.Model, painter *scene.Painter, where string, counts map[string]int) {
	const rounding = 0.2
	labels, size, view := labelsOf(t, painter.Draw(m)), m.Stage.Size(), m.Stage.Plan().View
	for i, a := range labels {
		kind, _, _ := strings.Cut(a.Name, ".")
		counts[kind]++
		if min(a.Left-view.Left, a.Top-view.Top, view.Right-a.Right, view.Bottom-a.Bottom) < -rounding {
			require.Fail(t, "a label leaves the stage", "%s at %v: %v", where, size, a)
		}
		for _, b := range labels[:i] {
			isOwnTag := strings.HasPrefix(a.Name, "tag.S"+strings.TrimPrefix(b.Name, "node.")+".")
			if a.gap(b) < -rounding && !isOwnTag {
				require.Fail(t, "a label covers another", "%s at %v: %v and %v", where, size, a, b)
			}
		}
	}
}

// The stage of a phone, of a lesson on a projector, and of a desktop.
var labelSizes = []stage.Size{{Width: 372, Height: 286}, {Width: 430, Height: 340}, {Width: 1000, Height: 680}}

func TestNoLabelCoversAnotherInLessons(t *testing.T) {
	suite.FullOnly(t, "draws the whole course in several sizes")
	t.Parallel()
	counts := map[string]int{}
	for _, lesson := range web.Lessons() {
		m := scenetest.LessonAt(t, lesson.Name, labelSizes[0])
		var painter scene.Painter
		for step := 1; ; step++ {
			for _, size := range labelSizes {
				require.NoError(t, m.Update(app.Resize{Root: ui.RootStage, Size: size}))
				requireLabelsApart(scenetest.WithoutHelper{TestingT: t}, m, &painter, fmt.Sprintf("%s, step %d", lesson.Name, step), counts)
			}
			if m.Lessons.Player().Slide().Finished {
				break
			}
			require.Less(t, step, 100, lesson.Name)
			require.NoError(t, m.Update(app.Act{ID: action.LessonNext}))
		}
	}
	for _, kind := range []string{"node", "msg", "band", "tag"} {
		require.Greater(t, counts[kind], 100, kind)
	}
}

func TestNoLabelCoversAnotherInRandomRuns(t *testing.T) {
	suite.FullOnly(t, "draws 20 random runs")
	t.Parallel()
	counts := map[string]int{}
	for run, nodes := range []int{1, 2, 3, 3, 4, 4, 5, 5, 5, 5, 5, 5, 6, 7, 8, 9, 10, 13, 18, 25} {
		random := rand.New(rand.NewPCG(uint64(run), 0))
		m := sized(t, nodes, labelSizes[0])
		var painter scene.Painter
		for turn := range 30 {
			node := 1 + random.IntN(nodes)
			_ = m.Do([]string{ // Some of these are refused, for example because the node is down.
				randomPartition(random, nodes), fmt.Sprintf("campaign %d", node), fmt.Sprintf("propose %d set x %d", node, turn), "heal",
				fmt.Sprintf("propose %d set a-long-key %d", node, turn), fmt.Sprintf("read %d x", node), fmt.Sprintf("cut %d 1", node),
				fmt.Sprintf("clock %d 150%%", node), fmt.Sprintf("campaign %d", node),
			}[random.IntN(9)])
			_ = m.Forward(1 + random.IntN(5))
			if turn%4 == 1 {
				require.NoError(t, m.Update(app.Act{ID: action.Next}))
			}
			if messages := m.Session.Frame.Messages; len(messages) > 0 && turn%3 == 0 {
				require.NoError(t, m.Update(app.Act{ID: action.SelectMessage, Arg: messages[random.IntN(len(messages))].Name}))
			}
			size := stage.Size{Width: float64(300 + random.IntN(600)), Height: float64(240 + random.IntN(400))}
			if turn%2 == 0 {
				size = labelSizes[random.IntN(len(labelSizes))]
			}
			require.NoError(t, m.Update(app.Resize{Root: ui.RootStage, Size: size}))
			for _, later := range []core.Time{0, 3, 6, 10} { // The messages move on.
				m.Session.Clock = m.Session.Frame.Now + later*core.Millisecond
				requireLabelsApart(scenetest.WithoutHelper{TestingT: t}, m, &painter, fmt.Sprintf("run %d, turn %d", run, turn), counts)
			}
		}
	}
	for _, kind := range []string{"node", "msg", "cause", "band"} {
		require.Greater(t, counts[kind], 100, kind)
	}
}

// randomPartition returns a command that divides the nodes into up to four groups.
func randomPartition(random *rand.Rand, nodes int) string {
	groups := make([]string, 2+random.IntN(3))
	for id := 1; id <= nodes; id++ {
		groups[random.IntN(len(groups))] += fmt.Sprintf(",%d", id)
	}
	line := ""
	for _, group := range groups {
		if group != "" {
			line += " | " + group[1:]
		}
	}
	return "partition" + line[2:]
}
