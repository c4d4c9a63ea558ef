// Package export writes a simulated run in formats that other tools read. A run is a core.Config and a list of events:
//
//	err := export.ShiViz(os.Stdout, config, events)
//
// There is one function for each format:
//
//   - [Trace] writes JSON lines, one for each event.
//   - [ShiViz] writes a log with vector clocks, which the ShiViz tool draws as a space-time diagram.
//   - [Porcupine] writes the Porcupine linearizability checker's visualization of the clients' requests.
//   - [TLA] writes a trace that can be checked against etcd/raft's TLA+ specification.
//
// Each function replays the events on a new cluster, so the same run always produces the same bytes (see [Porcupine]
// for an exception). Runs of a cluster with a custom state machine (core.NewClusterOf) cannot be exported, because a
// run doesn't contain the machine.
//
// The package doesn't start any of these tools or open files. To describe a run to people, use core/view.
package export

// To work on the package, read effects.go and replay.go, and then the file of a format, such as trace.go.
