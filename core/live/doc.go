// Package live runs the simulator's Raft node, [core.Node], in its own goroutine and on a real clock. Its storage is in
// memory: it survives Stop and Restart, but is lost when the process exits. A new process must therefore join under a
// new ID, and a cluster that loses a majority of its processes is lost for good. Use the package for tests, prototypes
// and state that you can rebuild.
//
//	node, err := live.Start(live.Config{ID: 1, Peers: []core.NodeID{1}})
//	response, err := node.Write(ctx, "set x 5")
//
// To run several nodes in one process, give them the same Peers and one shared [Network] as their Transport. For a
// Transport over HTTP, see http_test.go.
//
// # Errors and retries
//
// Only the leader accepts writes; other nodes return a [NotLeaderError]. Every error except [ErrRefused] is retryable,
// but after [ErrStopped] you need another node. A failed write had no effect, unless its error wraps [ErrInDoubt]. To
// make retries safe in that case too, start each request with a client name, which identifies its session, and a
// sequence number, as in "@alice/1 append x a", and resend it unchanged until a node responds. [fsm.KV] executes such a
// request only once. So does your own state machine, if its Apply calls [fsm.ParseRequest] and then
// [fsm.Sessions.Once]. ParseRequest accepts only text. For binary commands, encode the client name and the sequence
// number in your own format, decode the request yourself in Apply, and pass an [fsm.Request] to Once.
//
// If the state machine rejects a request with [fsm.StatusError], Write returns that response and ErrRefused. This
// happens if a client's name is longer than [fsm.ClientBytesMax] (a UUID is too long), if a client reuses a sequence
// number, and to every new client once 4,096 clients have a session, because sessions never expire.
//
// # Maintenance and backups
//
// [Node.Status] reports the current leader, and its LeaderChanged channel is closed when the leader or the term
// changes, or the node stops or restarts. Don't use it as a lock: a new leader can start work before the old one
// notices the change.
//
// For a rolling restart, call [Node.HandOver], Stop and Restart on one node at a time. Let that node catch up before
// you move on. [Node.View] waits until the node has applied all previously acknowledged writes, but more may arrive
// meanwhile. Call it in a loop: the node has caught up when a call succeeds almost immediately.
//
// To make a backup, call the state machine's Snapshot inside View, preferably on a follower. The backup may lack writes
// acknowledged after View was called. To restore it, start a new cluster of one node, on a Transport that the old nodes
// can't reach. Its Config.Machine must return a state machine restored from the backup:
//
//	Machine: func() fsm.StateMachine {
//		m := fsm.NewKV()
//		if err := m.Restore(backup); err != nil {
//			panic(err) // Start returns it as an error.
//		}
//		return m
//	}
//
// Then start the other nodes without Peers, and add them with AddVoter. They get the state from the first node.
// example_backup_test.go shows a complete backup and restore. The backup includes client sessions, so clients must
// continue from their last sequence number or use new names.
//
// # Replacing a member
//
// Remove the old member, and start a node with a new ID and no Peers. Add it with AddLearner, wait until a View
// succeeds on it, and promote it with AddVoter. You must also replace a member that has received a damaged snapshot,
// because it can't restart.
//
// Keep a removed node running until Members shows the change on all the other nodes. Nodes that haven't applied the
// change still count it as a voter, and may need its vote to elect a leader.
//
// # Reusing an ID
//
// If a new process starts under an old ID, as it does when a supervisor restarts it, it has forgotten its log and its
// vote. The other nodes ignore it, and it stops with an error when one of them reaches it. Replace that member.
//
// A new cluster forms only after all its initial members have started and can reach each other. Until then, each node
// logs the members that it is waiting for. So while the first process of one initial member survives, the others
// can't form a second, empty cluster, and no acknowledged write is reported as missing.
//
// If all the initial members start again and hear from no other node, they do form a new, empty cluster. That includes
// a sole initial member. The writes that they accept are lost when the old cluster reaches them. So give Peers to a
// process only the first time that it starts, if you can.
//
// A [Network] refuses a reused ID in Start. A node whose Transport is a bare Network, without a wrapper, therefore
// doesn't wait, and a majority of such nodes can form a cluster. A member with any other transport that misses the first
// election may be unable to vote until a leader has reached it.
//
// # Limits
//
//   - A slow state machine blocks its node, which can cost the node its leadership. Add up how long it takes to make
//     one snapshot, serve one Get or View, and apply 512 bytes of log (about 30 short writes, or one long one). If the
//     total is more than two thirds of Config.ElectionTimeout, raise the timeout.
//   - If the quorum depends on a slow member, writes may have to wait until it has applied its whole backlog.
//   - A new leader accepts no writes until it has applied its backlog. A member with more than 256 entries left to
//     apply therefore doesn't campaign, even if no other member can win.
//   - Restart blocks while the node replays its log. If the quorum depends on that node, writes wait too.
//   - A request can be up to 64 KiB. Once the leader has 256 unapplied writes, further writes wait.
//   - A snapshot is sent as one message.
//   - A snapshot includes the last response of every session. If 1,000 clients have each read the same large value in
//     a session, it holds 1,000 copies.
//   - With its snapshot and log, a node may need ten times as much memory as the state itself. If the state shrinks,
//     that memory is freed only when further writes trigger new snapshots.
//   - Each message lists every node that the cluster has ever had, with about 20 bytes for each.
//   - A [Network] holds a reference to every node started on it, even after the node is removed and stopped.
//   - Nodes trust each other's messages. They can't tell two clusters apart if those started with the same Peers.
//
// docs/library-faults.md explains how the node avoids etcd/raft's known bugs.
package live

// To work on the package, read node.go and then loop.go. The comments use these terms:
//
//   - The loop is the goroutine that drives the core.Node. Each iteration holds Node.mu and handles the waiting inputs.
//   - A call is a write, a membership change or a leadership transfer that a caller has submitted to the loop.
//   - An incarnation is one process under a node's ID, and the roster lists those that a node knows (roster.go).
//   - A read round is one ReadIndex request that several reads share (reads.go).
//   - A node's backlog is the committed entries that it hasn't applied yet. A follower with a backlog delays incoming
//     appends, to slow the leader down (pacing.go).
