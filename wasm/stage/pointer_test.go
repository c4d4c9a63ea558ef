package stage_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/panels"
	"glassraft/wasm/stage"
)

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
		{"a piece that the others lie beyond", stage.Point{X: 0.4, Y: 0.25}, stage.Point{X: 0.6, Y: 0.25}, "partition 1 | 2,3,4,5"},
		{"too short to mean something", stage.Point{X: 0.5, Y: 0.5}, stage.Point{X: 0.55, Y: 0.55}, ""},
		{"with everybody on one side", stage.Point{X: 0, Y: 0.999}, stage.Point{X: 1, Y: 0.999}, ""},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m := pagetest.Page(t, 5)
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
	m := pagetest.Page(t, 5)
	pagetest.Send(t, m, app.ZoomAt{At: stage.Point{X: 0.5, Y: 0}, Factor: 2}) // the upper half, in the middle
	pagetest.Send(t, m, app.DrawLine{From: stage.Point{X: 0, Y: 0.5}, To: stage.Point{X: 1, Y: 0.5}, Done: true})
	require.Contains(t, []string{"partition 1 | 2,3,4,5", "partition 2,3,4,5 | 1"}, pagetest.LastLine(m))
}

func TestNodesAreDragged(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Send(t, m, app.MoveNode{Node: 2, To: stage.Point{X: 0.4, Y: 0.6}})
	require.Equal(t, stage.Point{X: 0.4, Y: 0.6}, m.Stage.Position(2))
	for _, to := range []stage.Point{{X: -3, Y: 0.5}, {X: 4, Y: 0.5}, {X: 0.5, Y: -1}, {X: 0.5, Y: 9}} {
		pagetest.Send(t, m, app.MoveNode{Node: 2, To: to})
		p, size := m.Stage.Position(2), m.Stage.Size()
		reach := stage.OuterRadius(m.Stage.Radius())
		require.GreaterOrEqual(t, min(p.X*size.Width, p.Y*size.Height, (1-p.X)*size.Width, (1-p.Y)*size.Height), reach, "the node stays on the stage")
	}
	// On a smaller stage the node is still visible, and its place there decides on which
	// side of a line it is.
	pagetest.Send(t, m, app.MoveNode{Node: 2, To: stage.Point{X: 1, Y: 1}})
	pagetest.Send(t, m, app.Resize{Root: "stage", Size: stage.Size{Width: 250, Height: 200}})
	p := m.Stage.Position(2)
	require.LessOrEqual(t, p.X*250, 250-stage.OuterRadius(m.Stage.Radius()))
	require.LessOrEqual(t, p.Y*200, 200-stage.OuterRadius(m.Stage.Radius()))
	pagetest.Send(t, m, app.MoveNode{Node: 2, To: stage.Point{X: 0.05, Y: 0.5}})
	pagetest.Send(t, m, app.MoveNode{Node: 3, To: stage.Point{X: 0.9, Y: 0.5}})
	pagetest.Send(t, m, app.DrawLine{From: stage.Point{X: 0.3, Y: 0}, To: stage.Point{X: 0.3, Y: 1}, Done: true})
	require.Contains(t, []string{"partition 2 | 1,3", "partition 1,3 | 2"}, pagetest.LastLine(m))
	pagetest.Press(t, m, action.FitStage)
	require.Equal(t, pagetest.Page(t, 3).Stage.Position(2).X > 0.5, m.Stage.Position(2).X > 0.5, "it is back on the ring")
}

// seenAt returns the edges of the visible part of the stage, as parts of the whole.
func seenAt(z stage.Zoom) (left, top, right, bottom float64) {
	f := max(z.Factor, 1)
	return z.X, z.Y, z.X + 1/f, z.Y + 1/f
}

func TestZoomStaysWithinTheStage(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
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

// long returns a page whose logs are too long to be visible completely.
func long(t testing.TB) *app.Model {
	m := pagetest.Leading(t)
	for range 30 {
		require.NoError(t, m.Do("propose 1 set x 1"))
	}
	require.NoError(t, m.Do("stabilize log-level=none"))
	require.Equal(t, core.Index(32), panels.LastIndex(m.Session.Frame))
	return m
}

func TestLogsArePanned(t *testing.T) {
	t.Parallel()
	m := long(t)
	require.Zero(t, m.Panels.LastIndex, "the logs follow the newest entry")
	shown := int(m.Panels.LogColumns(true).Count)
	for _, step := range []struct {
		by   int
		want core.Index
	}{{1, 0}, {-1, 31}, {-6, 25}, {2, 27}, {-100, core.Index(shown)}, {1, core.Index(shown) + 1}, {100, 0}, {-1, 31}, {1, 0}} {
		pagetest.Send(t, m, app.ScrollLogTable{By: step.by})
		require.Equal(t, step.want, m.Panels.LastIndex, "by %d", step.by)
	}
	for _, row := range []struct {
		text string
		want core.Index
	}{{"20", 20}, {"32", 0}, {"99", 0}, {"12", 12}, {"nonsense", 12}} {
		pagetest.Send(t, m, app.Input{Field: "pan-logs", Text: row.text})
		require.Equal(t, row.want, m.Panels.LastIndex, row.text)
	}
	pagetest.Press(t, m, action.NewClusterOf3)
	require.Zero(t, m.Panels.LastIndex, "another run is followed from its start")
}
