// Package scenario turns a recorded run into a script that a person can read. [Exact] reproduces the run, and [GoTest]
// wraps such a script in a Go test. [Of] returns a scenario: a script that does the same with other seeds and options,
// as core/compare needs it.
//
// A sequence of events that the scheduler would have chosen by itself becomes a single "run" command. The other events
// are the user's actions, and get their own commands. Each candidate command is first played on the replica, a second
// cluster that has executed the script so far. It is written only if it reproduces the run's events.
//
// Read writer.go with runs.go (the exact commands) first. scenario.go rewrites those commands for other seeds, nodes.go
// chooses its variables, and faults.go handles its random faults.
//
// The tests that need a user's clicks are in wasm/mode/lesson/record and wasm/dialogs/share.
package scenario
