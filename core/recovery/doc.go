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
package recovery
