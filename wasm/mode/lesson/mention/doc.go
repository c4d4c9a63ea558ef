// Package mention finds what an English text speaks of: the nodes, terms, entries and messages in a sentence. The page marks
// them. In a lesson, the text also decides which messages get labels and arrows.
//
// It reads texts because teachers write them, and nothing else says what they mean. It knows a few fixed phrases and no
// grammar, and finds nothing when in doubt: a wrong mark is worse than none.
//
//	S2, term 2                                that node; those words, in the term's colour
//	index 2, entries 2 to 5                   these columns of the logs, up to four
//	x = 5, the entry from term 2              that entry, if only one fits
//	append request, heartbeat, vote request   such messages, to or from the nodes in the same sentence
//
// Read mention.go first, then entries.go and messages.go.
//
//	found := mention.Find("S1 sends x = 5 to S2 in an append request.", mention.Statement, frame)
//	fmt.Println(found.Nodes, found.Entries, found.Messages)
package mention
