package story

import (
	"strings"

	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// namesMax is the largest number of nodes that a text lists by name. For more nodes, it gives their count.
const namesMax = 5

// listOf returns "S1, S2 and S3", or "12 nodes".
func listOf(nodes nodeset.Set) string {
	if nodes.Len() > namesMax {
		return say.Count(nodes.Len(), "{n} node", "{n} nodes")
	}
	return english.ListValues(nodes.IDs())
}

// rowOf returns "S1 S2 S3", or "12 nodes".
func rowOf(nodes nodeset.Set) string {
	if nodes.Len() > namesMax+3 { // without commas, there is room for more
		return listOf(nodes)
	}
	var names []string
	for id := range nodes.All() {
		names = append(names, id.String())
	}
	return strings.Join(names, " ")
}

// fillFor fills in the singular template if there is one node, and the plural template otherwise. The first placeholder
// gets the list of nodes, and the others get the values.
func fillFor(nodes nodeset.Set, singular, plural say.Text, values ...any) string {
	return say.Fill(english.Choose(nodes.Len(), singular, plural), append([]any{listOf(nodes)}, values...)...)
}
