// Package script is the scenario language: a run as text that people can write, read and
// keep, and the code that executes it. It is a superset of the language of etcd/raft's
// own interaction scripts, which run here unchanged (see InteractionConfig).
//
// Start with these names:
//
//   - [Parse] reads a script into a [File], and [Run] runs it. A [Runner] does so one command at a time.
//   - [Format] writes a run as a script.
//   - [ParseCondition] reads a [Condition] such as "leader = S2 and safe", which searches take, too.
//   - [Save] and [Load] keep a history with all its branches.
//
// Most other names are the types of single commands; see [Action].
//
// # The scripts of etcd/raft
//
// The interaction scripts behave here as they do in etcd/raft's own tests ("there"), with
// these exceptions:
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
// # The source
//
// The package makes no decisions about a cluster: a command is one or more events, and
// the engine determines what they do. Commands that consist of many events do them one
// by one. So a history contains only events, and doesn't depend on what a command means.
//
// First read file.go, whose first comment describes the format, action.go (the commands), verbs.go
// (the table of verbs) and runner.go, which executes the commands one at a time. The other files
// have a prefix for their part:
//
//   - verbs_: the rows of the table of verbs.
//   - parse_: from text to commands, with suggestions in errors.
//   - run_: compound commands, expectations, results and explanations.
//   - lesson_: steps, questions, tries, placeholders and translations.
//   - saved_: the separate format of saved histories, which docs/formats.md describes.
//   - reference: the reference of the language, which is also docs/language.md.
//
// condition.go has the grammar of conditions, which core/internal/condition parses and evaluates. internal/transcript
// prints and compares outputs, and internal/textfile decodes files.
package script
