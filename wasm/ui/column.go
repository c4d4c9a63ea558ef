package ui

import (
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

// CardLevel returns how far down the card stands, from 0 to CardLevels: as near to its node as it can. There must be a card.
func (l *Look) CardLevel(m *app.Model) int {
	plan := m.Stage.Plan()
	if !l.Column || plan.Orbit == 0 || m.Cards.Shown() == nil {
		return 0
	}
	top := plan.Centre.Y - plan.Orbit
	fraction := (plan.Nodes[m.Cards.Shown().Node-1].Y - top) / (2 * plan.Orbit)
	return int(min(max(fraction, 0), 1)*CardLevels + 0.5)
}
