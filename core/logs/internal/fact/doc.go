// Package fact turns etcd's log records into structured facts, such as a vote, a slow write or a broken
// connection. It knows the messages of every release since 2.2.
//
//	var f fact.Fact
//	if fact.Match(&reader.Record, &f) && f.Kind == fact.BecameLeader {
//		fmt.Printf("%x leads term %d\n", f.Member, f.Term)
//	}
//
// A record goes through three steps, in this order:
//
//  1. Match (match.go) looks it up in table.go. Read that file first: a new or changed etcd message needs a row there.
//  2. Classify (classify.go) decides whether it indicates a problem, with the help of the messages in secondary.go.
//  3. MatchSign (sign.go) searches it for a known cause.
//
// # Terms
//
//   - A record is one parsed log message; see package record. Its writer is the member that logged it.
//   - A pattern is a message with placeholders, called slots, as in "<me> became leader at term <term>" (pattern.go).
//   - A secondary fact is harmless, gives background, or is a symptom of a problem that other lines show.
//   - A known cause is a row of cause.Rows, the table of causes. A sign is a phrase that indicates such a cause, such as
//     "walpb: crc mismatch".
package fact
