// Package schedule advances a simulated cluster through virtual time. It chooses the event that happens next if nobody
// intervenes, such as a timer firing or a message arriving, and it can inject faults.
//
// Most programs need only these:
//
//   - [Next] returns the next event of a cluster.
//   - [Run] applies such events until a condition holds, and [Options.RunFor] does so for a span of virtual time.
//   - [Options] with a [Weather] adds faults.
//
// For example:
//
//	for range 100 {
//		event, ok := schedule.Next(cluster)
//		if !ok {
//			break
//		}
//		if _, err := cluster.Do(event); err != nil {
//			return err
//		}
//	}
//
// The package only chooses events. The caller applies them with Cluster.Do or History.Do, and passes a function that
// does so to Run and RunFor.
//
// Next depends only on the cluster, which derives all latencies, timeouts and write times from its own seed. The
// scheduler therefore has no state to save or rewind.
//
// # Terms
//
//   - Weather is this project's word for fault injection. A [Weather] injects faults up to a point in time, and then
//     repairs them all. Its [Hostility] ranges from calm (no faults) through lossy and rough to cruel.
//   - An operation (core.Operation) is a disk write or an apply that is pending on a node with asynchronous storage
//     writes.
//   - A timer (core.Timer) is a node's next election timeout, heartbeat or quorum check.
//   - A client (core.Client) is a simulated client, which sends requests on its own schedule.
//
// Choose the weather with care: in cruel weather a cluster rarely has a leader, and a test can pass because no request
// was ever answered. Example_leaders measures how often there is a leader in each kind of weather, and
// Example_ownStateMachine counts the answers.
package schedule

// Read schedule.go (the next event, and the loops), weather.go (fault injection), enabled.go (all the events that could
// happen next without intervention) and chaos.go (random events of almost any kind, for fuzzing).
