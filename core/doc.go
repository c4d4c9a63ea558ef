// Package core simulates a deterministic cluster of real raft nodes. Each node is a
// raft.RawNode of the unmodified library, with a disk (memstore), a state machine (fsm)
// and a simulated network.
//
// [NewCluster] makes a [Cluster] from a [Config], [Cluster.Do] applies an [Event] to it and
// returns the [Effects], and each [Node] shows its state:
//
//	c, err := core.NewCluster(core.Defaults())
//	effects, err := c.Do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}})
//	effects, err = c.Do(core.Campaign{Node: 1})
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
// A program or a test can also use a single Node without a cluster, on a [StubNetwork] that
// delivers nothing.
//
// # The source
//
// The first word of a file's name is its group. Read cluster.go, event.go, effect.go, node.go
// and node_ready.go first.
//
//   - cluster: the nodes together; adding, copying and hashing them, and their random numbers.
//   - event: what can happen, and its text.
//   - effect: what an event did, as a value, a trace and a fingerprint.
//   - config: the options of a run, and their text.
//   - node: a raft.RawNode and its driver; its start, inputs, raft.Ready and pending writes.
//   - request: proposals and reads, their results, and the clients that make them.
//   - network: messages and links.
//   - fault: crashes, slow clocks, slow or lost disks, and state machines that fail.
//   - breaks, rules: the driver's deliberate bugs, and the rules that it can switch off.
//   - types: small values, and their conversion to and from the library's.
//
// errors.go, limits.go and version.go apply to all groups.
//
// # Importing
//
// To import this package from another module, point that module to a checkout, since go
// get cannot download the path glassraft. docs/library.md has examples.
//
//	go mod edit -replace glassraft=../glassraft
//	go get glassraft/core/...
//
// # Switching off a rule
//
// The driver shows the library false values, so that it decides as if it lacked a [Rule]. Whenever that changes a decision, the
// event has the effect [RuleIgnored]. These are the switches, by their names in a script:
//
//   - one-vote hides the node's vote and leader during Step.
//   - vote-log-check puts the voter's last index and term into the request, and last-term-first only its last term.
//   - own-term-commit raises the leader's commit index to what a majority has.
//   - consistency-check puts the follower's own term for the previous entry into the request.
//   - conflict-only-cut cuts the log after the request's last entry, before Step.
//   - commit-within-match sends the leader's whole commit index, which the follower limits to its last entry.
//   - read-majority sets the leader's read option to lease-based.
//   - read-after-commit shows the leader the term of its last committed entry as its own.
//   - one-change hides the pending change during Step.
//   - majority-vote fills in the missing votes.
//
// The library's log lines show those values. A switch differs from a library without the rule in these ways:
//
//   - own-term-commit: The leader doesn't announce such a commit. Followers hear of it with its next append request or heartbeat.
//     An old entry only reaches a follower without the leader's new one if messages are small, so a script needs
//     max-size-per-msg=0.
//   - consistency-check: A follower still refuses a request that would leave a gap in its log.
//   - conflict-only-cut: An empty request cuts nothing, nor does one that starts below the follower's commit index. The follower
//     writes the last entry that it keeps again, which cuts the log on its disk.
//   - commit-within-match: Leader and follower must both lack the rule. The heartbeat's unused RejectHint says by how much its
//     commit index is too high, so that a follower with the rule takes the right one. The leader doesn't know what it has
//     announced, so it sends some needless empty append requests. An append request still commits no further than its own last
//     entry.
//   - read-majority: It changes nothing with read-only=lease-based.
//   - one-change: A leader in a joint configuration still accepts no change except leaving it.
//     disable-conf-change-validation=true removes that check as well.
//   - majority-vote: A candidate still gives up when a majority has refused. It needs at least one vote, so among three nodes its
//     own is enough. Commits and reads still need a majority.
package core
