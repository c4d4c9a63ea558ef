package stage_test

import (
	"fmt"
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/apptest"
	"glassraft/wasm/stage"
)

// cluster returns a frame with running voters. If groups are given, the links between them are cut.
func cluster(nodes int, groupOf ...int) *view.Frame {
	f, voters := &view.Frame{Nodes: make([]view.Node, nodes)}, session.Voters(nodes).Voters
	for i, id := range voters {
		f.Nodes[i] = view.Node{ID: id, Up: true, Membership: view.Membership{Voters: voters}}
		for j := range groupOf {
			if groupOf[i] != groupOf[j] {
				f.Links = append(f.Links, view.Link{From: id, To: voters[j], Cut: true})
			}
		}
	}
	return f
}

func TestNodesNeverOverlap(t *testing.T) {
	t.Parallel()
	for _, size := range []stage.Size{{Width: 380, Height: 300}, {Width: 1200, Height: 500}} {
		for nodes := 2; nodes <= core.NodesMax; nodes++ {
			var m stage.Model
			m.Resize(size)
			m.Show(cluster(nodes), nil)
			for a := 1; a < nodes; a++ {
				p, q := m.Position(core.NodeID(a)), m.Position(core.NodeID(a+1))
				require.GreaterOrEqual(t, math.Hypot((p.X-q.X)*size.Width, (p.Y-q.Y)*size.Height), 2*m.Radius(), "%d nodes in %v", nodes, size)
			}
		}
	}
}

func TestALineSeparatesTheNodesOnItsSides(t *testing.T) {
	t.Parallel()
	var m stage.Model
	m.Show(cluster(3), nil)
	require.Equal(t, [2][]core.NodeID{{1}, {2, 3}}, m.Sides(stage.Point{X: 0, Y: 0.5}, stage.Point{X: 1, Y: 0.5}))
	require.Zero(t, m.Sides(stage.Point{X: 0.5, Y: 0.5}, stage.Point{X: 0.51, Y: 0.5}), "too short")
	require.Zero(t, m.Sides(stage.Point{}, stage.Point{X: 1}), "above all nodes")
	require.Zero(t, m.Sides(stage.Point{X: 1}, stage.Point{}), "the same line, drawn backwards")
}

func TestTheRingFitsTheStage(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		width, height float64
		nodes         int
		want          string // the radius, the place of the last node in pixels, and the room for the client
	}{
		{640, 500, 1, "48.0 at 320, 250, 3 requests"}, {640, 500, 3, "48.0 at 171, 369, 3 requests"}, {640, 500, 9, "40.0 at 261, 105, 3 requests"},
		{640, 500, 25, "20.0 at 353, 61, 3 requests"}, {960, 480, 5, "48.0 at 299, 199, 3 requests"}, {1200, 300, 5, "36.0 at 487, 125, 3 requests"},
		{1200, 330, 6, "36.5 at 496, 105, 3 requests"}, {800, 400, 12, "20.0 at 316, 54, 3 requests"}, {420, 440, 5, "46.0 at 66, 188, 3 requests"},
		{380, 300, 7, "33.5 at 144, 90, 1 requests"}, {300, 200, 3, "30.0 at 105, 158, 1 requests"}, {100, 100, 25, "4.0 at 39, 9, 0 requests"},
		{300, 900, 6, "34.5 at 51, 393, 3 requests"},
	} {
		var m stage.Model
		m.Show(cluster(row.nodes), nil)
		m.Resize(stage.Size{Width: row.width, Height: row.height})
		p := m.Position(core.NodeID(row.nodes))
		require.Equal(t, row.want, fmt.Sprintf("%.1f at %.0f, %.0f, %d requests", m.Radius(), p.X*row.width, p.Y*row.height, m.Plan().Client.Rows), "%v", row)
	}
}

func TestAFixedSizeOverridesTheReportedOne(t *testing.T) {
	t.Parallel()
	var m, plain stage.Model
	for _, tiny := range []stage.Size{{Width: 99, Height: 300}, {Width: 300, Height: 99}} {
		m.Resize(tiny)
		require.Equal(t, stage.Size{Width: 640, Height: 500}, m.Size())
	}
	fixed := stage.Size{Width: 300, Height: 200}
	plain.Resize(fixed)
	m.SetFixedSize(fixed)
	require.Equal(t, fixed, m.Size())
	require.Equal(t, plain.Radius(), m.Radius())
}

func TestADraggedNodeStaysOnTheStage(t *testing.T) {
	t.Parallel()
	var m stage.Model
	m.Show(cluster(3), nil)
	home := m.Position(2)
	m.Move(1, stage.Point{X: -1, Y: 2})
	before := m
	m.Move(2, stage.Point{X: 2, Y: -1})
	require.Equal(t, home, before.Position(2), "a rollback restores the place")
	p, q := m.Position(1), m.Position(2)
	require.InDeltaSlice(t, []float64{55.72, 444.28, 584.28, 55.72}, []float64{p.X * 640, p.Y * 500, q.X * 640, q.Y * 500}, 1e-9)
}

func TestZoomAndPanTreatTheAxesSeparately(t *testing.T) {
	t.Parallel()
	var m stage.Model
	require.Equal(t, []action.ID{action.ZoomIn, action.FitStage}, apptest.Enabled(m.Actions()))
	m.ZoomAt(stage.Point{X: 0.25, Y: 0.75}, 2)
	require.Equal(t, stage.Zoom{X: 0.125, Y: 0.375, Factor: 2}, m.Zoom)
	m.Pan(stage.Point{X: -0.25, Y: 0.5})
	require.Equal(t, stage.Zoom{X: 0.25, Y: 0.125, Factor: 2}, m.Zoom)
	require.Equal(t, stage.Point{X: 0.75, Y: 0.375}, m.Zoom.ToStage(stage.Point{X: 1, Y: 0.5}))
	require.False(t, m.IsLine(stage.Point{}, stage.Point{X: 0.29}))
	require.True(t, m.IsLine(stage.Point{}, stage.Point{Y: 0.3}))
	m.Pan(stage.Point{X: -9, Y: 9})
	require.Equal(t, stage.Zoom{X: 0.5, Factor: 2}, m.Zoom)
	require.NoError(t, apptest.Action(t, m.Actions(), action.ZoomOut).Do(""))
	require.InDelta(t, 2/1.4, m.Zoom.Factor, 1e-9)
	m.ZoomAt(stage.Point{}, 0.1)
	require.NotContains(t, apptest.Enabled(m.Actions()), action.ZoomOut)
	require.NoError(t, apptest.Action(t, m.Actions(), action.ZoomIn).Do(""))
	require.InDeltaSlice(t, []float64{1.0 / 7, 1.0 / 7, 1.4}, []float64{m.Zoom.X, m.Zoom.Y, m.Zoom.Factor}, 1e-9)
	m.ZoomAt(stage.Point{}, 100)
	require.Equal(t, []action.ID{action.ZoomOut, action.FitStage}, apptest.Enabled(m.Actions()))
}
