// Package schedule lets virtual time pass: Next returns the event that happens next without
// any input from outside.
//
// Most programs need only these:
//
//   - [Next] returns the next event of a cluster.
//   - [Run] does such events until a condition holds, and [Options.RunFor] for a span of virtual time.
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
// Next depends only on the cluster, because the cluster itself
// contains all latencies, timeouts and write times, which are drawn from its seed. So the
// scheduler has no state to save, and a new branch of a run simply continues. The same
// holds for the Weather, which is this project's word for fault injection. It causes faults
// up to a point in time and then repairs them all, and it depends only on its seed and the
// virtual time.
//
// The package doesn't do events itself. The caller does them, with Cluster.Do or a
// history; Run and RunFor are loops for that.
//
// Choose the weather with care: in cruel weather a cluster rarely has a leader, and a test
// can pass because no request was ever answered. Example_leaders measures how often there
// is a leader in each kind of weather, and Example_ownStateMachine counts the answers.
//
// Read schedule.go (the next event, and the loops), weather.go (faults), enabled.go
// (all events that can happen by themselves) and chaos.go (all events that are
// possible).
package schedule
