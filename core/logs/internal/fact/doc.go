// Package fact turns etcd's log records into structured facts, such as a vote, a slow write or a broken
// connection. It knows the messages of every release since 2.2.
//
// Read table.go first: a line that etcd has changed or added needs one row there. pattern.go compares a
// message with a row, and match.go finds the row for a record. classify.go decides whether a warning is
// a sign of trouble, with the rows in secondary.go.
//
//	var f fact.Fact
//	if fact.Match(&reader.Record, &f) && f.Kind == fact.BecameLeader {
//		fmt.Printf("%x leads term %d\n", f.Member, f.Term)
//	}
package fact
