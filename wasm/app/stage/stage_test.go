package stage_test

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app/stage"
)

func TestNodesNeverOverlap(t *testing.T) {
	t.Parallel()
	for _, size := range []stage.Size{{Width: 380, Height: 300}, {Width: 1200, Height: 500}} {
		for nodes := 2; nodes <= core.NodesMax; nodes++ {
			var m stage.Model
			m.Resize(size)
			m.SetNodeCount(nodes)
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
	m.SetNodeCount(3)
	require.Equal(t, [2][]core.NodeID{{1}, {2, 3}}, m.Sides(stage.Point{X: 0, Y: 0.5}, stage.Point{X: 1, Y: 0.5}))
	require.Zero(t, m.Sides(stage.Point{X: 0.5, Y: 0.5}, stage.Point{X: 0.51, Y: 0.5}), "too short")
}
