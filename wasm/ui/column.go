package ui

import (
	"math"

	"glassraft/wasm/app"
	"glassraft/wasm/stage"
)

// UseColumn makes a look that of a lesson or a challenge: a column of text beside the picture. A phone has no room for a ring
// above the logs, so there each node stands beside its log. The look must have its final Topics.
func (l *Look) UseColumn(m *app.Model, showsLogs bool) {
	l.Column = true
	l.Stage.Rows = m.Window.Narrow && showsLogs && len(m.Session.Frame.Nodes) <= stage.RowsMax
}

// CardLevels is the number of steps between the highest and the lowest place of a card.
const CardLevels = 4

// CardLevel returns how far down the card stands, from 0 to CardLevels: as near to its node as it can, and so that its tail
// passes behind no other node.
func (l *Look) CardLevel(m *app.Model) (best int) {
	plan := m.Stage.Plan()
	if !l.Column || plan.Orbit == 0 || m.Cards.Shown() == nil {
		return 0
	}
	node, least := plan.Nodes[m.Cards.Shown().Node-1], math.Inf(1)
	for level := range CardLevels + 1 {
		end := CardTailEnd(plan.Size, level)
		along, cost := node.Direction(end), math.Abs(end.Y-node.Y)
		for _, other := range plan.Nodes {
			offset := other.Plus(node, -1)
			if offset.Dot(along) > 0 {
				cost += 10 * max(plan.Radius*1.3-math.Abs(offset.Dot(along.Right())), 0)
			}
		}
		if cost < least {
			best, least = level, cost
		}
	}
	return best
}

// CardTailEnd returns the point at the stage's right edge where the tail meets a card at a level.
func CardTailEnd(size stage.Size, level int) stage.Pixel {
	const inset = 44 // It keeps the tail clear of the card's round corners.
	return stage.Pixel{X: size.Width + 1, Y: inset + float64(level)/CardLevels*(size.Height-2*inset)}
}
