// Package live is a Raft node that runs by itself: the [core.Node] that Glassraft's page shows, with a goroutine and a real clock. Its disk is in memory,
// and survives Stop and Restart, but not the process. So a new process must join under a new id, and a cluster that loses a
// majority of its processes is lost for good. Use it for tests, prototypes and state that you can rebuild.
//
//	node, err := live.Start(live.Config{ID: 1, Peers: []core.NodeID{1}})
//	answer, err := node.Write(ctx, "set x 5")
//
// For several nodes in one process, give them all the same Peers and the same &live.Network{} as their Transport.
//
// # Errors and retries
//
// A write that fails had no effect, unless its error wraps [ErrInDoubt]. Only the leader takes writes: any other node returns a
// [NotLeaderError]. To retry a write that is in doubt, give it a session, as in "@alice/1 append x a", and send the same text
// until a node answers. Only [ErrRefused] is not worth a retry. [fsm.KV] executes such a request once, and so does a machine of
// yours whose Apply calls [fsm.ParseRequest] and then [fsm.Sessions.Once]. ParseRequest takes only text; for binary commands, decode
// the client and the sequence number yourself, and pass them to Once in an [fsm.Request].
//
// Check the response too: a request that the machine rejects has [fsm.StatusError] and no error. That happens to a client whose
// name is longer than [fsm.ClientBytesMax], as a UUID is, and to each new client once there are 4,096 sessions, which never expire.
//
// # Maintenance and backups
//
// To restart the nodes in turn, call [Node.HandOver], Stop and Restart. Repeat [Node.View] at that node until it succeeds promptly,
// and only then go on: a View waits only for the writes that came before it.
// [Node.Status] says who leads and how far each member is, and has a channel for work that only the leader should do.
//
// For a backup, call the machine's Snapshot inside View. It has every write that was confirmed before, but may lack later ones. To
// restore it, start a new cluster on a Transport that the old nodes can't reach, and give every founder a machine with that backup:
//
//	Machine: func() fsm.StateMachine {
//		m := fsm.NewKV()
//		if err := m.Restore(backup); err != nil {
//			panic(err) // Start returns it as an error.
//		}
//		return m
//	}
//
// The founders don't compare their machines: if those differ, so will their data, and confirmed writes may be lost. They detect only
// one difference, and not always: before its first election, a founder stops with a failure if a candidate has an older backup, or none.
// A node that joins later needs no backup.
// The backup includes the sessions, so clients must continue their sequence numbers, or take new names. example_backup_test.go
// shows both steps.
//
// # Replacing a member
//
// Remove the old member, and start a node with a new id and no Peers. Add it with AddLearner, and with AddVoter once a View has
// succeeded there. Never use an id twice: a voter that has forgotten its log can lose a confirmed write.
//
// # Limits
//
//   - The machine runs in the node's goroutine, and applies 512 bytes of log at a time: about 30 short writes, or one long one. If
//     such a batch, a Snapshot and one Get or View together take over two thirds of the election timeout, the node may lose its
//     leadership. Raise Config.ElectionTimeout for a slow machine or a large state.
//   - Readers and the log take turns of about a fifteenth of the election timeout.
//   - A member with a backlog of over 512 unapplied entries applies two for each new one that it accepts. It applies a shorter
//     backlog, or the first 512 entries of a long one, before it accepts any. Meanwhile it holds back up to 8 MiB of entries.
//   - Once the majority needs a member that is always slower than the load, writes wait for it, at worst until it has applied its
//     whole backlog. The same goes for a member that has just accepted a large batch on top of a backlog.
//   - A new leader takes no write until it has applied its backlog. So a member campaigns only with at most 256 entries left to
//     apply, even if no other member can win.
//   - Restart blocks while the node replays its log. The node answers no message meanwhile, so writes wait if the majority needs it.
//   - A node stops with a failure if its machine skips a new entry as already applied, because its LastApplied is ahead of the log.
//   - A request has at most 64 KiB, and a snapshot travels as one message. A leader has at most 256 unapplied writes in its log, and
//     further ones wait.
//   - With its snapshot and its log, a node may need ten times the memory of its state. After the state shrinks, that is freed
//     only when further writes lead to snapshots.
//   - For a member that is restoring a snapshot, the leader keeps up to 64 MiB more log, or four times the log between two
//     snapshots if that is larger. Beyond that, it warns and sends another snapshot.
//   - Until all members have heard of a change, an election may need a majority of the old voters too. If a voter fails just then,
//     the others may have to wait for it. So stop a removed node only when the others' Members show the change.
//   - A [Network] keeps each node that was started on it, with its disk, even after the node is removed and stopped.
//   - Nodes trust each other's messages.
//
// docs/library-faults.md says how the node avoids etcd/raft's known faults. In the source, read node.go, requests.go,
// loop.go, inbox.go and reads.go. http_test.go has a Transport over HTTP.
package live
