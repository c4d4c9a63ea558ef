// Package recovery answers one question about a moment of a run: if the faults stopped now, would the cluster work again?
//
// [Check] tries that on copies of the cluster, in a quiet phase. It heals all faults, lets the cluster come to rest, and then asks it
// for a read, a write, a change of the membership and a hand-over. It does so twice: with all nodes, and with only a majority. Each
// [Requirement] is something that the Raft paper or the library's documentation promises. [Play] does the same events in a run itself.
//
//	verdict := recovery.Check(cluster, checker)
//	if verdict.Outcome == recovery.Stuck {
//		fmt.Println(verdict.Reason) // S3 still lacks entry 4 after 12 s without faults
//	}
//
// Read verdict.go (the answers), check.go, and then the steps of a phase: promises.go (when there is nothing to judge), heal.go,
// rest.go and probes.go. phase.go lets the time pass. The requirements know no particular bug. Once one has been missed for 40
// election timeouts, faults.go looks for a known fault of the library that explains it. At a known dead end, the phase waits no longer.
//
// # The two phases
//
// In the phase with only a majority, the nodes that are down, paused or isolated stay down, or else as many as possible, usually
// the leader too; every configuration in use keeps a majority. The run's seed decides which of the two phases first loses the
// messages in flight, and which compacts the logs. A removed node is stopped once all members know of its removal. With a custom
// state machine, a phase writes nothing but a change of the membership.
//
// Nothing is promised if:
//
//   - a guarantee other than Linearizability is broken, or a node panics.
//   - a disk was wiped or restored, a cluster was forced, or no majority can run.
//   - a driver has a break, lacks a rule, or doesn't report snapshots.
//   - the timeouts are too short for the network or the disks, or are not random.
//   - the check can't be done, as when a timeout spans more than 200 heartbeats.
package recovery
