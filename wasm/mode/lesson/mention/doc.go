// Package mention finds the nodes, terms, entries and messages that an English text refers to, so that the page can
// mark (highlight) them in the picture. In a lesson, the text also decides which messages get labels and arrows.
//
// Teachers write their lessons as plain prose, so the text is the only source of this information. The package matches
// a few fixed phrases and knows no grammar. When in doubt it finds nothing, because a wrong mark is worse than none.
//
//	phrase                                    what is marked
//	S2                                        that node
//	term 2                                    the phrase itself, in the term's colour
//	index 2, entries 2 to 5                   those indexes in all logs, if there are at most four
//	x = 5, the entry from term 2              that entry, if only one matches
//	append request, heartbeat, vote request   such messages, to or from the nodes in the same sentence
//
// Read mention.go first, then entries.go and messages.go.
//
//	found := mention.Find("S1 sends x = 5 to S2 in an append request.", mention.Statement, frame)
//	fmt.Println(found.Nodes, found.Entries, found.Messages)
package mention
