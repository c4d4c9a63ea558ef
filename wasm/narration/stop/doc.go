// Package stop divides a run into stops: the events at which a lecturer would pause and explain something. It only finds
// the stops; package narration writes their captions.
//
// The history calls this package once for each new event (see [Observe]), and stores the resulting state with the event.
// The package looks at what is already scheduled, such as messages in flight and timers, but never runs the cluster
// ahead. A stop therefore doesn't depend on later events.
//
//	h, err := history.New(config, func() core.Observer { return stop.Observe(check.New()) })
//	...
//	if stop.IsAt(h, h.At()) {
//		fmt.Println(stop.Latest(h, h.At()).MainChange.Node)
//	}
//
// For each event, the function advance first collects the event's changes, and then decides whether the main change
// should wait. For example, when one follower has stored an entry, the stop waits for other followers that are about
// to store it too. As soon as there is nothing to wait for, all pending changes become one stop.
//
// # Terms
//
// The glossary in wasm/doc.go defines run, branch, story and weather.
//
//	change       something worth explaining, such as a vote or a commit (see [Change])
//	pending      collected since the latest stop, and so not yet part of any stop
//	main change  the most important change of a stop, or of the pending changes; the caption is about it
//	headline     the first line of a caption; a headline kind of change deserves a stop of its own
//	wave         similar changes on several nodes at about the same time, which share one stop
//	ballot       a voter's reaction to a candidate: granting, refusing or ignoring the request
//	action       an event that doesn't happen by itself: a fault, a repair or a command
//	work         what a node's disk or state machine does (see [Work]); the log view labels it
//
// # Files
//
// Read change.go and stop.go first. collect.go, messages.go and story.go find an event's changes, and wait.go decides
// whether the stop has to wait. rest.go detects that no more stops will come, and since_action.go detects that the run
// keeps failing in the same way.
package stop
