// Package logview is the web app's mode for reading the logs of a real etcd cluster. It shows a report, and lets the
// user step through what happened in the same way as through the events of a simulated run.
//
// The package doesn't parse logs: wasm/worker does that with core/logs, and sends its analysis. Opening the logs hides
// the current run but doesn't change it, and closing them shows it again. Opening another run also closes the logs.
//
//	err := logs.Open(answer, "")
//	fmt.Println(logs.Report(), logs.Explain(1).Sentence)
//
// # Terms
//
// The data types are in core/logs/recording.
//
//	account   the complete analysis of one cluster: its report, its chart and its recording
//	moment    something that the logs show happening; moment i of the recording is shown as event i+1
//	passage   a sentence or a title of the report; passages are numbered from 1
//	verdict   the first passage, which states the main finding
//	incident  a titled group of sentences about one problem, which the user can expand and collapse
//	line      a line of a log file, which a passage or a moment cites as evidence
//	covered   hidden while the logs are open, like the run and its mode
//
// Read model.go (opening and closing) first, then mode.go, reports.go (the moments and the report), facts.go (what is
// known about a node) and track.go (the adapter for the timeline).
package logview
