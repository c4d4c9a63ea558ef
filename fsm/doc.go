// Package fsm is the replicated state machine: it executes the commands in committed log entries.
//
// Start with [StateMachine], the interface that your own machine implements, and [KV], the key-value machine that
// Glassraft uses by default. Both answer with a [Response]. [Sessions] makes a repeated [Request] take effect only once
// (Raft dissertation §6.3). Commands, responses and snapshots are readable text, because the screen shows all of them.
//
// The package knows nothing about raft: an index is a plain uint64, and nothing here proposes, replicates or waits.
// The same requests produce the same snapshot, byte for byte, on every platform and with every Go release. So it uses
// no clock, randomness or goroutines, and its output never depends on map order.
//
// Read machine.go (the interface and the responses), command.go (the text of a command), request.go (a command with
// its client), session.go (exactly-once) and kv.go (the machine).
//
// Apply committed entries in log order:
//
//	kv := fsm.NewKV()
//	response, err := kv.Apply(7, []byte("@alice/1 set x 5")) // ok
//	response, err = kv.Apply(9, []byte("@alice/1 set x 5"))  // the same ok; x is not written again
//	response, err = kv.Apply(10, []byte("cas x 4 6"))        // differs: 5
//	response, err = kv.Apply(10, []byte("set x 1"))          // ErrAlreadyApplied; nothing has changed
//
// # Unicode
//
// A character counts as printable if it does in Go 1.26, which has Unicode 15. A command must spell any newer
// character as an escape, as in set mood "\U0001fae9". [Command.String] does that for you, but from Go 1.27 on,
// strconv.Quote and %q don't.
//
// Glassraft 1.2 and earlier accepted newer characters unescaped when built with Go 1.27. [KV.Restore] and
// [Sessions.UnmarshalText] still read what those builds saved, but [KV.Apply] rejects such log entries, so replaying
// them would lose their writes. If you built with Go 1.27, let the clients finish, let every node apply its whole log,
// and snapshot every node before you upgrade. Don't write again until all nodes are upgraded.
//
// # JSON
//
// To save Sessions as JSON, put them into a named field: a struct that embeds Sessions would be saved as its sessions alone.
package fsm
