package scene

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/lesson/mention"
)

// marks holds what the sentence on the page names, which the picture marks.
type marks mention.Found

// hasNode reports whether the sentence names a node.
func (k marks) hasNode(id core.NodeID) bool { return slices.Contains(k.Nodes, id) }

// hasEntry reports whether the sentence names an entry of this node alone.
func (k marks) hasEntry(id core.NodeID, index core.Index) bool {
	return slices.Contains(k.Entries, mention.Entry{Node: id, Index: index})
}

// hasColumn reports whether the sentence names an index of all logs.
func (k marks) hasColumn(index core.Index) bool { return k.hasEntry(0, index) }

// hasMessage reports whether the sentence names a message.
func (k marks) hasMessage(v *view.Message) bool { return slices.Contains(k.Messages, v.ID) }

// namesIn returns the value of data-names for a sentence: its nodes and terms, each with a class. The sentence stays one
// text, so that it is translated as a whole, and patch.js wraps the names afterwards.
func namesIn(m *app.Model, sentence string) string {
	nodes, terms := mention.Names(sentence, m.Session.Frame)
	names := make([]string, 0, len(nodes)+len(terms))
	for _, id := range nodes {
		names = append(names, id.String()+"=who")
	}
	for _, term := range terms {
		names = append(names, say.Shown(termText(term))+"="+termClass(term))
	}
	return strings.Join(names, ",")
}
