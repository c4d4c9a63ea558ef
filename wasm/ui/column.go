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
