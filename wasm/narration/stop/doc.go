// Package stop cuts a run into stops: the places where a lecturer would pause and say something. It is one fold over each event's
// effects and story items, which the history calls through Observe. It knows what is due, but never runs ahead, so the history can
// keep a stop with its event. It has no words: package narration tells a stop.
//
// Each event adds its changes to those that are untold. The most important of them is the main change. The stop comes as soon as the
// main change has nothing to wait for, such as other nodes that are about to do the same.
//
// Read change.go (what is worth telling), stop.go (the fold), and then its two halves: collect.go (with messages.go and
// story.go) and wait.go. rest.go decides whether any stop is still to come, and since_action.go whether the run goes round in circles.
// rehearse.go lets callers look ahead.
//
//	h, err := history.New(config, func() core.Observer { return stop.Observe(check.New()) })
//	...
//	if stop.IsAt(h, h.At()) {
//		fmt.Println(stop.Latest(h, h.At()).MainChange.Node)
//	}
package stop
