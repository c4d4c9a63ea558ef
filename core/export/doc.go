// Package export writes a run in formats that other tools read. Each function takes an io.Writer, a configuration and
// a list of events:
//
//   - [Trace] writes JSON lines, one for each event.
//   - [ShiViz] writes a log with vector clocks.
//   - [Porcupine] writes Porcupine's visualization of the clients' requests.
//   - [TLA] writes the trace that etcd/raft's TLA+ specification is checked against.
//
// Each format depends only on the run: the events are replayed on a new cluster, and the same run produces the same bytes
// (see Porcupine for an exception).
//
// The package doesn't read a cluster that the caller holds, start any of those tools, or open files. Explanations for
// people belong to core/view. Runs of a cluster with a custom state machine (core.NewClusterOf) cannot be exported, because
// a run doesn't contain the machine.
//
// To work on the package, read effects.go (the effects' names, nodes and clients) and replay.go, then the file of a format,
// such as trace.go.
package export
