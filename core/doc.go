// Package core simulates a deterministic cluster of real raft nodes. Each node is a
// raft.RawNode of the unmodified library, with a disk (memstore), a state machine (fsm)
// and a simulated network.
//
// A run is a Config and a list of events, and only Cluster.Do changes a cluster. The same
// run produces the same trace, byte for byte, on every platform.
//
// The package uses no wall clock, files, goroutines or screen. It returns effects as
// values: core/view describes them in words, core/schedule chooses the next event, and
// core/history goes back in time.
//
// Nodes write to disk in one of the library's two modes. With synchronous writes, one event
// (Ready) writes, sends and applies. With asynchronous writes, each write and each apply is
// an operation of its own, and the node can crash while it is pending.
//
// # Where to start
//
// Most exported names are kinds of events and effects. These are the ones to learn first:
//
//   - Creating a cluster: [Config], [Defaults], [Options], [NewCluster], and [NewClusterOf] for
//     a custom state machine.
//   - Running it: [Cluster.Do] applies an [Event] and returns its [Effects]. [AppendTrace] prints
//     them.
//   - Normal operation: the events [AddNodes], [Tick], [Campaign], [Propose], [Read], [Ready],
//     [Deliver] and [AddClients].
//   - Faults: the events [Drop], [Partition], [Heal], [Crash] and [Restart].
//   - Looking inside: [Node], [Message], and the [Handle] that holds a request's result.
//
// The driver is the code between the library and a node's disk, network and state machine:
// the part that every user of etcd/raft has to write. A [Break] is a deliberate bug in it.
// It can also switch off a [Rule] of Raft itself, to show what the rule is for.
//
// In the source, read cluster.go first, then event.go (what can happen), effect.go (what an
// event did), node.go (a raft.RawNode and its surroundings) and ready.go (how a node handles
// a raft.Ready).
//
// A program or a test can also use a single Node without a cluster, on a [StubNetwork] that
// delivers nothing.
//
// # Importing
//
// To import this package from another module, point that module to a checkout, since go
// get cannot download the path glassraft. docs/library.md has examples.
//
//	go mod edit -replace glassraft=../glassraft
//	go get glassraft/core/...
package core
