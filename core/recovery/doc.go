// Package recovery answers one question about a moment of a run: if the faults stopped now, would the cluster work again?
//
// [Check] tries that on a copy of the cluster. It heals the faults, waits for the cluster to come to rest, and then asks it for a read, a
// write, a change of the membership and a hand-over, with retries. It adds no fault, and chooses nothing by the seed. Each
// [Requirement] is something that the Raft paper or the library's documentation promises.
//
//	verdict := recovery.Check(cluster, checker)
//	if verdict.Outcome == recovery.Stuck {
//		fmt.Println(verdict.Reason) // S3 still lacks entry 4 after 120 s without faults
//	}
//
// That is one possible future. [Explain] adds what was repaired, who won, who stayed out, and what became of pending writes.
// [Heal] and [HealAndAsk] do the events in a run itself.
//
// Read verdict.go (the answers), check.go, phase.go, and then the steps of a phase: promises.go (when there is nothing to judge),
// heal.go, links.go, rest.go and probes.go. await.go lets the time pass. The requirements know no particular bug. Once one has been missed for 40
// election timeouts, faults.go looks for a known fault of the library that explains it. At a known dead end, the phase waits no longer.
// provoke.go and quiet.go are not part of the check: they hold the faults that a search and the command quiet add.
// A search asks at the end of each run. First it shuts down removed nodes that are in the way, and makes the recovery harder: it may
// lose the messages in flight, compact the logs and pause a minority. Its script keeps these events if they matter.
//
// # The two phases
//
// In the first phase, all nodes run. If the cluster can spare nodes that are down, paused or cut off, a second phase leaves them so. In
// both, a removed node that is down stays down unless a member still counts on it. With a custom state machine, a phase writes nothing
// but a change of the membership.
//
// A phase asks for the requirements in their order, except that in a joint configuration the hand-over comes before the change. If
// its future is stuck, the verdict is Stuck, whoever else could have won the election.
//
// Nothing is promised if:
//
//   - the cluster works only after a removed node is shut down (removed.go).
//   - a removal is pending, and the cluster works with one winner of the next election but not with another (winner.go).
//   - a guarantee other than Linearizability is broken, or a node that still matters has panicked.
//   - the disk of a node that still counts as a member was wiped or restored, a cluster was forced, or no majority can run.
//   - a driver has a break, lacks a rule, or doesn't report snapshots.
//   - the timeouts are too short for the network, the disks or the heartbeats, or are not random.
//   - the check can't be done, as when a timeout spans more than 200 heartbeats.
package recovery
