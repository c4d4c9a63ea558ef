// Package ledger records what became of each client request in a run. Each check.Checker has a [Ledger], because a
// checker sees every event. Packages check, story and recovery read it. It returns only data, and leaves the wording to
// them.
//
//	var l ledger.Ledger
//	l.Observe(cluster, event, effects)
//	if l.Fate(cluster, l.Attempt(handle)) == ledger.Lost { ... }
//
// # Terms
//
//   - A request is a write, a read or a membership change.
//   - An [Attempt] is one submission of a request to a node, which is called the asked node. A core.HandleID identifies
//     it. One attempt can become several log entries, because the network can duplicate a forwarded proposal.
//   - A client that gets no answer retries. Writes to an fsm.KV with the same session, sequence number and command are
//     attempts at the same request, and are called siblings.
//   - A [Fate] says whether a request has taken effect through any of its attempts, whatever the client was told.
//   - An [Obstacle] is a fault that keeps a pending request from being answered.
//   - A run is unsound once it has left Raft's assumptions, for example by wiping a disk; see core.Cluster.IsSound. Two
//     different entries can then have the same index and term.
//
// Read ledger.go (what is recorded), fate.go (what follows from the records) and stuck.go (obstacles). own_copy.go
// records whether a node's state machine was out of date when the node received a read.
package ledger
