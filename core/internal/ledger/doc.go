// Package ledger is the one record of what became of each request of a run. The story, the page and the check of recovery all read
// it. Each check.Checker has a [Ledger], because a checker sees every event.
//
// A client that gets no answer sends its request again, with the same session and number. Each time is an [Attempt], and the
// network can turn one attempt into several log entries. The request has one [Fate] for all of them. The package makes no text.
//
// Read ledger.go (what is recorded), fate.go (what follows from that) and stuck.go (whether a fault keeps a request waiting).
// own_copy.go records whether a node was behind when it was asked to read.
//
//	var l ledger.Ledger
//	l.Observe(cluster, event, effects)
//	if l.Fate(cluster, l.Attempt(handle)) == ledger.Lost { ... }
package ledger
