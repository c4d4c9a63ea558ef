package scene

import (
	"slices"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
)

// marks holds what the sentence on the page names, which the picture marks.
type marks struct {
	nodes        []core.NodeID
	entries      []markedEntry
	messageTypes []string
}

// markedEntry is an index in the log of one node, or in all logs if node is 0.
type markedEntry struct {
	node  core.NodeID
	index core.Index
}

func newMarks(m *app.Model) marks {
	nodes, topics := lessonHighlights(m)
	return marks{nodes: nodes, messageTypes: topics}
}

func (k marks) hasNode(id core.NodeID) bool { return slices.Contains(k.nodes, id) }

// hasEntry reports whether the sentence names an entry of this node alone.
func (k marks) hasEntry(id core.NodeID, index core.Index) bool {
	return slices.Contains(k.entries, markedEntry{id, index})
}

// hasColumn reports whether the sentence names an index of all logs.
func (k marks) hasColumn(index core.Index) bool { return k.hasEntry(0, index) }

func (k marks) hasMessage(v *view.Message) bool { return slices.Contains(k.messageTypes, v.Type) }

// shownParts says which optional parts of the picture are drawn. A lesson shows only those that it talks about.
type shownParts struct{ logs, trays, client bool }

func partsToShow(m *app.Model) shownParts {
	return shownParts{logs: !m.Intro.IsOpen(), trays: true, client: !m.LogView.IsOpen()}
}
