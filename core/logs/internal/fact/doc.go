// Package fact says what the records of etcd mean: who asked whom for a vote, which write
// was slow, which connection broke. It knows the words of every release since 2.2.
//
// Read table.go first: a line that etcd has changed or added needs one row there. pattern.go
// compares a message with a row, and match.go finds the row for a record. judge.go says whether a
// warning is a sign of trouble, with the rows in asides.go.
//
//	var f fact.Fact
//	if fact.Match(&record, &f) && f.Kind == fact.BecameLeader {
//		fmt.Printf("%x leads term %d\n", f.Member, f.Term)
//	}
package fact
