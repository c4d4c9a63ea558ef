package scene

import (
	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
)

func lessonHighlights(m *app.Model) (named []core.NodeID, about []string) {
	return newMarks(m).nodes, nil
}

func (l layout) highlightsOn(*view.Node) (entry core.Index, term bool) { return 0, false }
