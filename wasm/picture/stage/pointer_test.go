package stage_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/stage"
)

// ringPage returns a page whose picture is large enough for a ring.
func ringPage(t *testing.T, nodes int) *app.Model {
	m := pagetest.Page(t, nodes)
	pagetest.Send(t, m, app.Resize{Root: "stage", Size: stage.Size{Width: 1000, Height: 500}})
	return m
}

// onRing converts fractions of the ring's box to a point in the whole picture.
func onRing(m *app.Model, p stage.Point) stage.Point {
	size, view := m.Stage.Plan().Size, m.Stage.Plan().View
	return stage.Point{X: (p.X*size.Width - view.Left) / (view.Right - view.Left), Y: (p.Y*size.Height - view.Top) / (view.Bottom - view.Top)}
}

// Five nodes are on a ring, the first at the top, the others clockwise: 2 and 3 are on
// the right, 4 and 5 on the left.
func TestLineAcrossTheStageDividesTheCluster(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name     string
		from, to stage.Point
		want     string // the last event; "" if nothing happens
	}{
		{"from top to bottom, right of the first", stage.Point{X: 0.55, Y: 0}, stage.Point{X: 0.55, Y: 1}, "partition 2,3 | 1,4,5"},
		{"from bottom to top", stage.Point{X: 0.55, Y: 1}, stage.Point{X: 0.55, Y: 0}, "partition 1,4,5 | 2,3"},
		{"below the first", stage.Point{X: 0, Y: 0.25}, stage.Point{X: 1, Y: 0.25}, "partition 1 | 2,3,4,5"},
		{"a piece that the others lie beyond", stage.Point{X: 0.3, Y: 0.25}, stage.Point{X: 0.7, Y: 0.25}, "partition 1 | 2,3,4,5"},
		{"too short to mean something", stage.Point{X: 0.5, Y: 0.5}, stage.Point{X: 0.55, Y: 0.55}, ""},
		{"with everybody on one side", stage.Point{X: 0, Y: 0.999}, stage.Point{X: 1, Y: 0.999}, ""},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m := ringPage(t, 5)
			row.from, row.to = onRing(m, row.from), onRing(m, row.to)
			script := m.Session.Script()
			pagetest.Send(t, m, app.DrawLine{From: row.from, To: row.to})
			require.Equal(t, &[2]stage.Point{row.from, row.to}, m.Stage.Line, "the line is visible while the user draws it")
			require.Equal(t, script, m.Session.Script())
			_ = m.Update(app.DrawLine{From: row.from, To: row.to, Done: true})
			require.Equal(t, row.name == "with everybody on one side", strings.HasPrefix(m.Notices.Error, "this line cuts nothing"), m.Notices.Error)
			require.Nil(t, m.Stage.Line)
			if row.want == "" {
				require.Equal(t, script, m.Session.Script())
				return
			}
			require.Contains(t, []string{row.want, swapped(row.want)}, pagetest.LastLine(m))
		})
	}
}

// swapped returns the line of a partition with its two groups swapped.
func swapped(line string) string {
	var a, b string
	_, _ = fmt.Sscanf(line, "partition %s | %s", &a, &b)
	return "partition " + b + " | " + a
}

func TestLineOnAZoomedStageIsWhereItIsSeen(t *testing.T) {
	t.Parallel()
	m := ringPage(t, 5)
	pagetest.Send(t, m, app.ZoomAt{At: stage.Point{X: 0.5, Y: 0}, Factor: 2}) // the upper half, in the middle
	pagetest.Send(t, m, app.DrawLine{From: stage.Point{X: 0, Y: 0.5}, To: stage.Point{X: 1, Y: 0.5}, Done: true})
	require.Contains(t, []string{"partition 1 | 2,3,4,5", "partition 2,3,4,5 | 1"}, pagetest.LastLine(m))
}

func TestNodesAreDragged(t *testing.T) {
	t.Parallel()
	m := ringPage(t, 3)
	home := m.Stage.Position(2)
	pagetest.Send(t, m, app.MoveNode{Node: 2, To: stage.Point{X: 0.2, Y: 0.6}})
	require.InDeltaSlice(t, []float64{0.2, 0.6}, []float64{m.Stage.Position(2).X, m.Stage.Position(2).Y}, 1e-9)
	requireInside := func() {
		plan := m.Stage.Plan()
		width := 2 * stage.OuterRadius(plan.Radius)
		require.True(t, stage.BoxAround(plan.Nodes[1], width, width).Inside(plan.Size), "the node stays in the ring's box")
	}
	for _, to := range []stage.Point{{X: -3, Y: 0.5}, {X: 4, Y: 0.5}, {X: 0.5, Y: -1}, {X: 0.5, Y: 9}} {
		pagetest.Send(t, m, app.MoveNode{Node: 2, To: to})
		requireInside()
	}
	// On a smaller stage the node is still visible, and its place there decides on which
	// side of a line it is.
	pagetest.Send(t, m, app.Resize{Root: "stage", Size: stage.Size{Width: 1000, Height: 380}})
	requireInside()
	pagetest.Send(t, m, app.MoveNode{Node: 2, To: onRing(m, stage.Point{X: 0.05, Y: 0.5})})
	pagetest.Send(t, m, app.MoveNode{Node: 3, To: onRing(m, stage.Point{X: 0.9, Y: 0.5})})
	pagetest.Send(t, m, app.DrawLine{From: onRing(m, stage.Point{X: 0.3, Y: 0}), To: onRing(m, stage.Point{X: 0.3, Y: 1}), Done: true})
	require.Contains(t, []string{"partition 2 | 1,3", "partition 1,3 | 2"}, pagetest.LastLine(m))
	pagetest.Send(t, m, app.Resize{Root: "stage", Size: stage.Size{Width: 1000, Height: 500}})
	pagetest.Press(t, m, action.FitStage)
	require.Equal(t, home, m.Stage.Position(2), "it is back on the ring")
}

// seenAt returns the edges of the visible part of the stage, as parts of the whole.
func seenAt(z stage.Zoom) (left, top, right, bottom float64) {
	f := max(z.Factor, 1)
	return z.X, z.Y, z.X + 1/f, z.Y + 1/f
}

func TestZoomStaysWithinTheStage(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		m := pagetest.Page(t, 3)
		part := rapid.Float64Range(0, 1)
		for range rapid.IntRange(1, 20).Draw(t, "moves") {
			switch rapid.SampledFrom([]string{"zoom", "pan", "in", "out"}).Draw(t, "kind") {
			case "zoom":
				pagetest.Send(t, m, app.ZoomAt{At: stage.Point{X: part.Draw(t, "x"), Y: part.Draw(t, "y")}, Factor: rapid.SampledFrom([]float64{0, 0.5, 1 / 1.15, 1.15, 3, 100}).Draw(t, "factor")})
			case "pan":
				pagetest.Send(t, m, app.PanStage{By: stage.Point{X: part.Draw(t, "x")*2 - 1, Y: part.Draw(t, "y")*2 - 1}})
			case "in":
				pagetest.Send(t, m, app.Act{ID: action.ZoomIn})
			case "out":
				pagetest.Send(t, m, app.Act{ID: action.ZoomOut})
			}
			left, top, right, bottom := seenAt(m.Stage.Zoom)
			require.GreaterOrEqual(t, min(left, top), 0.0)
			require.LessOrEqual(t, max(right, bottom), 1.0+1e-9)
			require.LessOrEqual(t, m.Stage.Zoom.Factor, 6.0)
		}
	})
}

func TestZoomKeepsWhatIsUnderThePointer(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	at := stage.Point{X: 0.4, Y: 0.6}
	under := func() (x, y float64) {
		f := max(m.Stage.Zoom.Factor, 1)
		return m.Stage.Zoom.X + at.X/f, m.Stage.Zoom.Y + at.Y/f
	}
	x, y := under()
	for _, factor := range []float64{1.15, 2, 1 / 1.15, 1.5} {
		pagetest.Send(t, m, app.ZoomAt{At: at, Factor: factor})
		nowX, nowY := under()
		require.InDelta(t, 0, math.Hypot(nowX-x, nowY-y), 1e-9)
	}
	require.Contains(t, pagetest.Enabled(m), action.ZoomOut)
	left, _, _, _ := seenAt(m.Stage.Zoom)
	pagetest.Send(t, m, app.PanStage{By: stage.Point{X: -0.1}})
	moved, _, _, _ := seenAt(m.Stage.Zoom)
	require.InDelta(t, left+0.1/m.Stage.Zoom.Factor, moved, 1e-9, "the picture follows the pointer")
	pagetest.Press(t, m, action.FitStage)
	require.Equal(t, stage.Zoom{}, m.Stage.Zoom)
	require.NotContains(t, pagetest.Enabled(m), action.ZoomOut)
}
