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
// yours whose Apply calls [fsm.ParseRequest] and then [fsm.Sessions.Once].
//
// # Replacing a member
//
// Remove the old member, and start a node with a new id and no Peers. Add it with AddLearner, and with AddVoter once a Read has
// succeeded there. Never use an id twice: a voter that has forgotten its log can lose a confirmed write.
//
// # Limits
//
//   - The machine runs in the node's goroutine. A Snapshot or Apply that takes longer than the election timeout costs the node its
//     leadership, so raise Config.ElectionTimeout for a large state.
//   - A request has at most 64 KiB, and a snapshot travels as one message. There are at most 4,096 sessions, which never expire.
//   - Until all members have heard of a change, an election may need a majority of the old voters too. If a voter fails just then,
//     the others may have to wait for it. So stop a removed node only when the others' Members show the change.
//   - Nodes trust each other's messages.
//
// docs/library-faults.md says how the node avoids etcd/raft's known faults. In the source, read node.go, requests.go and
// loop.go. http_test.go has a Transport over HTTP.
package live
