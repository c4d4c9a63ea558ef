// Package search searches for a run in which a condition holds, or for the shortest run to the current event, and opens the
// result as a branch. The work is done by workers, which run the program wasm/worker.
//
// A search has two phases. First, each worker does its shard of the runs. A run's number decides what happens in it, and the
// lowest number that meets the condition wins, so the number of workers does not change the result. Then one worker shrinks
// that run.
//
// Read model.go (starting a search and showing its result), then job.go (the state of the workers). recovery.go answers "Will it
// recover?", which is quick enough to need no worker.
//
//	request := job.Find("leaders = 2", place, saved, 3)
//	next, found, err := job.Finish(result) // for each worker
package search
