// Package mention finds what an English text speaks of: the nodes, terms, entries and messages in a sentence, and the
// topics of a whole lesson. The page marks the former, and shows only the parts that the latter need.
//
// It reads texts because teachers write them, and nothing else says what they mean. It knows a few fixed phrases and no
// grammar, and finds nothing when in doubt: a wrong mark is worse than none.
//
// Read mention.go first, then entries.go, messages.go and topics.go.
//
//	found := mention.Find("S1 sends x = 5 to S2 in an append request.", mention.Statement, frame)
//	fmt.Println(found.Nodes, found.Entries, found.Messages)
//
// # Topics
//
// A lesson shows the same parts in every step: the logs if a text or an answer mentions a log, an entry, an index, a write,
// appending, committing or a snapshot; the trays if it mentions applying, a state machine, a value, or what x, y or z is; and the
// client if it mentions a client or a reply, and the lesson has a request.
package mention
