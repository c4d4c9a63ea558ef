// Package search is the state of a search for a run: how far its workers are, and what they have
// found. It does not search itself, and knows nothing of the page: the errand Work starts the
// workers, which run the program wasm/worker, and the page brings their answers back.
//
// A search has two steps. First, each worker does its share of the runs. Run number 17 is the same
// for everybody and the lowest number wins, so that the number of workers does not change what a
// search finds. Then one worker removes from that run all that is not necessary.
//
//	work := m.Find("leaders = 2", place, saved, 3)
//	work, found, err := m.Answered(answer) // for each answer
package search
