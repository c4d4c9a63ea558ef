// Package incident holds the logs of a real cluster that the user has opened: the report, and what
// happened, moment by moment, in the form in which the page shows the events of a run.
//
// It reads no logs: wasm/worker does that with core/logs, in a worker, and sends the result. It does
// not know the rest of the page either: wasm/app lays the logs over the run (app/logs.go).
//
// Read incident.go (the moments and the report), facts.go (what is known of a node, and what is not),
// track.go (the moments as the timeline reads them) and recognize.go (which files are logs).
//
//	m, err := incident.New(answer)
//	fmt.Println(m.Report(), m.Explain(1).Sentence)
package incident
