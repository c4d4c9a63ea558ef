package stage_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/picture/stage"
)

func TestNodesChangeSeatsOnlyIfAGroupIsScattered(t *testing.T) {
	t.Parallel()
	var m stage.Model
	m.Show(cluster(5), nil)
	seats := m.Plan().Nodes
	for _, row := range []struct{ groupOf, want []int }{
		{[]int{0, 0, 1, 1, 1}, []int{0, 1, 2, 3, 4}},
		{[]int{0, 1, 1, 2, 0}, []int{0, 1, 2, 3, 4}},
		{[]int{0, 1, 0, 1, 1}, []int{0, 2, 1, 3, 4}},
		{nil, []int{0, 1, 2, 3, 4}},
	} {
		m.Show(cluster(5, row.groupOf...), nil)
		for i, p := range m.Plan().Nodes {
			require.Equal(t, row.want[i], slices.Index(seats, p), "S%d of %v", i+1, row.groupOf)
		}
	}
}

func TestNodesKeepTheirSeatsInALesson(t *testing.T) {
	t.Parallel()
	var m stage.Model
	m.SetContents(stage.Contents{Seats: 5})
	m.Show(cluster(3), nil)
	seats := m.Plan().Nodes
	m.Show(cluster(5, 0, 1, 0, 1, 1), nil)
	require.Equal(t, seats, m.Plan().Nodes[:3])
	require.NotEmpty(t, m.Plan().Walls)
}

func TestDraggingANodeLeavesTheOthersOnTheirSeats(t *testing.T) {
	t.Parallel()
	var m stage.Model
	m.Show(cluster(5, 0, 1, 0, 1, 1), nil)
	before := m.Plan().Nodes
	m.Move(5, stage.Point{X: 0.1, Y: 0.9})
	for i, p := range m.Plan().Nodes[:4] {
		require.InDelta(t, 0, p.Distance(before[i]), 1e-6)
	}
}

func TestTwoSidesHaveOneStraightWall(t *testing.T) {
	t.Parallel()
	for _, size := range []stage.Size{{Width: 372, Height: 286}, {Width: 666, Height: 510}} {
		for _, groupOf := range [][]int{{0, 1}, {0, 1, 1}, {0, 0, 1, 1, 1}, {0, 0, 0, 0, 1}} {
			var m stage.Model
			m.Resize(size)
			m.Show(cluster(len(groupOf), groupOf...), nil)
			require.Len(t, m.Plan().Walls, 1, "%v at %v", groupOf, size)
		}
	}
}

// A wall stands between any two nodes of different groups, and runs through no node.
func TestWallsSeparateTheGroups(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for run := range 300 {
		groupOf, groups := make([]int, 2+run%(core.NodesMax-1)), 2+random.IntN(4)
		for i := range groupOf {
			groupOf[i] = random.IntN(groups) * min(random.IntN(1+run%3*2), 1) // One group is often much larger.
		}
		var m stage.Model
		m.Resize(stage.Size{Width: float64(340 + random.IntN(600)), Height: float64(260 + random.IntN(400))})
		m.Show(cluster(len(groupOf), groupOf...), nil)
		if run%5 == 0 {
			m.Move(1, stage.Point{X: 0.5, Y: 0.5})
		}
		plan := m.Plan()
		for i, a := range plan.Nodes {
			for j, b := range plan.Nodes[:i] {
				crosses := func(wall stage.Segment) bool { _, ok := stage.Segment{From: a, To: b}.Crossing(wall); return ok }
				if groupOf[i] != groupOf[j] && !slices.ContainsFunc(plan.Walls, crosses) {
					require.Failf(t, "no wall", "run %d, between S%d and S%d of %v", run, i+1, j+1, groupOf)
				}
			}
			for _, wall := range plan.Walls {
				along := wall.From.Direction(wall.To)
				nearest := wall.From.Plus(along, min(max(a.Plus(wall.From, -1).Dot(along), 0), wall.From.Distance(wall.To)))
				if nearest.Distance(a) < plan.Radius {
					require.Failf(t, "a wall runs through a node", "run %d, S%d of %v", run, i+1, groupOf)
				}
			}
		}
	}
}

func TestRowsShowWhichNodesAreOnOneSide(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		groupOf         []int
		seats           int
		order, walledIn []core.NodeID
	}{
		{[]int{0, 0, 1, 1, 1}, 0, []core.NodeID{1, 2, 3, 4, 5}, nil},
		{[]int{0, 1, 1, 0, 0}, 0, []core.NodeID{1, 2, 3, 4, 5}, []core.NodeID{2, 3}},
		{[]int{0, 1, 0, 1, 1}, 0, []core.NodeID{1, 3, 2, 4, 5}, nil},
		{[]int{0, 1, 0, 1, 1}, 5, []core.NodeID{1, 2, 3, 4, 5}, []core.NodeID{2, 4, 5}},
	} {
		var m stage.Model
		table := stage.Size{Width: 2000, Height: 300}
		m.SetContents(stage.Contents{Seats: row.seats, Table: table, Rows: stage.Rows{Scale: 1, Left: 30, Radius: 20, Pitch: 60, Table: table}})
		m.Show(cluster(5, row.groupOf...), nil)
		plan := m.Plan()
		require.Equal(t, row.order, plan.Order, row.groupOf)
		var walledIn []core.NodeID
		for i, id := range plan.Order {
			require.InDelta(t, float64(i)*60, plan.Nodes[id-1].Y-plan.Nodes[plan.Order[0]-1].Y, 1e-6)
			if at := plan.Nodes[id-1]; plan.TouchesWall(stage.Box{Top: at.Y - 1, Right: at.X, Bottom: at.Y + 1}) {
				walledIn = append(walledIn, id)
			}
		}
		require.Equal(t, row.walledIn, walledIn, row.groupOf)
	}
}
