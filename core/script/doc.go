// Package script is the scenario language: a run as text that people can write, read and
// keep, and the code that executes it. It is a superset of the language of etcd/raft's
// own interaction scripts, which run here unchanged (see InteractionConfig).
//
// Those scripts behave here as they do in etcd/raft's own tests ("there"), with these
// exceptions:
//
//   - There are limits: a cluster has at most 25 nodes, a command lists at most 100 nodes,
//     requests and outputs have a maximum length, and stabilize gives up after 20,000
//     events.
//   - compact only discards applied entries. There, it also discards entries that are
//     merely in the log.
//   - Where the test there ends (at an invalid number, a node or message type that doesn't
//     exist, or an unknown command) or its driver panics, there is an error here, in most
//     cases before anything runs. If the library panics, its node goes down, the panic is
//     printed at every log level, and the script continues.
//   - Snapshots and entries can be written together. The driver there reports that it
//     cannot do that.
//   - A configuration change is not passed to raft if raft has since accepted a snapshot
//     that covers it. The driver there passes it on, which breaks the configuration.
//   - Lines between a command and its ---- are commands here, except after
//     propose-conf-change. The driver there ignores them.
//   - Commands, node names (S1) and options of add-nodes that only exist here also work in
//     etcd/raft's scripts.
//
// The package makes no decisions about a cluster: a command is one or more events, and
// the engine determines what they do. Commands that consist of many events do them one
// by one. So a history contains only events, and doesn't depend on what a command means.
//
// Start with file.go, whose first comment describes the format, action.go (the commands), verbs.go
// (the table of verbs) and runner.go, which executes the commands one at a time. The other files
// have a prefix for their part:
//
//   - parse_: from text to commands, with suggestions in errors.
//   - run_: compound commands, outputs and explanations.
//   - condition_: the language of conditions. Its grammar is in condition.go.
//   - lesson_: steps, questions, placeholders and translations.
//   - saved_: the separate format of saved histories, which docs/formats.md describes.
//   - reference: the reference of the language, which is also docs/language.md, and the texts that only it shows.
//
// The example shows how to parse and run a script.
package script
