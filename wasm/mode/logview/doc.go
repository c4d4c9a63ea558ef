// Package logview shows the logs of a real cluster: the report, and what happened, moment by moment, in the form in which the
// page shows the events of a run.
//
// The logs cover the run, which stays as it is and comes back when the user closes them. Whatever opens another run closes them,
// too. The package reads no logs itself: wasm/worker does that with core/logs, and sends the result.
//
// Read model.go (opening and closing), mode.go, reports.go (the moments and the report), facts.go (what is known of a node)
// and track.go (the moments as the timeline reads them).
//
//	err := logs.Open(answer, "")
//	fmt.Println(logs.Report(), logs.Explain(1).Sentence)
package logview
