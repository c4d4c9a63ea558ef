package story

import (
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
)

// This file names sets of nodes in texts.

// namesMax is the number of nodes that a text names. More are only counted.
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

// fillFor fills in singular for a set of one node, and otherwise plural. Their first name stands for the nodes.
func fillFor(nodes nodeset.Set, singular, plural say.Text, values ...any) string {
	return say.Fill(english.Choose(nodes.Len(), singular, plural), append([]any{listOf(nodes)}, values...)...)
}
