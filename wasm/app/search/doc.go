// Package search finds a run in which a condition holds, or the shortest run to the current event, and opens the result
// as a new branch. The work is done in Web Workers, which run the program wasm/worker.
//
// A search for a condition has two phases. First, the workers try random continuations of the current run. These runs
// are numbered, and each worker takes a share of the numbers, called a shard. A run's number determines what happens in
// it, and the lowest number that meets the condition wins, so the result doesn't depend on the number of workers. Then
// one worker shrinks the winning run by removing unnecessary events.
//
// Read model.go (starting a search and showing its result), then job.go (the state of the workers). recovery.go answers
// "Will it recover?" with core/recovery, which is quick enough to need no worker. network.go keeps the user's network
// settings when the faults stop.
//
//	request := job.Find("leaders = 2", place, saved, 3)
//	next, found, err := job.Finish(result) // for each worker
package search
