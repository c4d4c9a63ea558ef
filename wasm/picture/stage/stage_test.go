package stage_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/apptest"
	"glassraft/wasm/picture/stage"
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
				plan := m.Plan()
				require.GreaterOrEqual(t, plan.Nodes[a-1].Distance(plan.Nodes[a]), 2*plan.Radius, "%d nodes in %v", nodes, size)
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

func TestTheLayoutRule(t *testing.T) {
	t.Parallel()
	rows := stage.Rows{Scale: 1, Left: 118, Radius: 24, First: 50, Pitch: 60, Table: stage.Size{Width: 150, Height: 200}}
	for _, row := range []struct {
		picture, table stage.Size
		nodes          int
		projected      bool
		want           string // the table's place, the scale and the ring's box
	}{
		{stage.Size{Width: 1000, Height: 780}, stage.Size{}, 5, false, "none 1.60 605×468"},
		{stage.Size{Width: 1400, Height: 1000}, stage.Size{}, 5, true, "none 2.30 594×420"},
		{stage.Size{Width: 360, Height: 300}, stage.Size{}, 5, false, "none 1.00 356×296"},
		{stage.Size{Width: 1000, Height: 780}, stage.Size{Width: 300, Height: 400}, 5, false, "beside 1.21 480×528"},
		{stage.Size{Width: 1000, Height: 780}, stage.Size{Width: 900, Height: 388}, 3, false, "below 1.00 510×340"},
		{stage.Size{Width: 390, Height: 412}, stage.Size{Width: 300, Height: 200}, 3, false, "rows 1.00 178×412"},
	} {
		var m stage.Model
		m.SetContents(stage.Contents{Table: row.table, Rows: rows, Projected: row.projected})
		m.Show(cluster(row.nodes), nil)
		m.Resize(row.picture)
		p := m.Plan()
		require.Equal(t, row.want, fmt.Sprintf("%s %.2f %.0f×%.0f", p.TablePlace(), p.Scale, p.Size.Width, p.Size.Height))
		require.InDelta(t, row.picture.Width, (p.View.Right-p.View.Left)*p.Scale, 1e-6)
	}
}

func TestProjectedTypeGrowsWithTheWindow(t *testing.T) {
	t.Parallel()
	small := stage.Contents{Projected: true, WindowHeight: 768}.ReadableScale(stage.Size{Width: 1024, Height: 496})
	large := stage.Contents{Projected: true, WindowHeight: 1050}.ReadableScale(stage.Size{Width: 1400, Height: 694})
	require.InEpsilon(t, 1050.0/768, large/small, 0.02)
}

func TestAFixedSizeOverridesTheReportedOne(t *testing.T) {
	t.Parallel()
	var m, plain stage.Model
	for _, tiny := range []stage.Size{{Width: 99, Height: 300}, {Width: 300, Height: 99}} {
		m.Resize(tiny)
		require.Equal(t, stage.Size{Width: 1000, Height: 680}, m.Size())
	}
	fixed := stage.Size{Width: 300, Height: 200}
	plain.Resize(fixed)
	m.FixSize(func(stage.Size) stage.Size { return fixed })
	require.Equal(t, fixed, m.Size())
	require.Equal(t, plain.Plan().View, m.Plan().View)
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
	plan, reach := m.Plan(), stage.OuterRadius(stage.RadiusMax)+1
	require.InDelta(t, 0, plan.Nodes[0].Distance(stage.Pixel{X: reach, Y: plan.Size.Height - reach}), 1e-9)
	require.InDelta(t, 0, plan.Nodes[1].Distance(stage.Pixel{X: plan.Size.Width - reach, Y: reach}), 1e-9)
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
