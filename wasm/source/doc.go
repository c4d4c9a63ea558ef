// Command source shows the lines of etcd/raft that ran in an event. It is the only program that is built with the
// traced copy of the library.
//
// In a browser, it runs in a Web Worker that stays alive as long as the page does. It keeps a copy of the page's run,
// and draws the Source tab. Natively, glassraft play -source builds and runs it to print the same calls.
//
// The work is divided among these packages:
//
//	mirror   keeps the copy of the page's run up to date
//	replay   replays an event, and checks that the traced copy behaves like the unmodified library
//	probe    records what the traced copy executes during that replay
//	calls    turns the recording into a call tree
//	guide    simplifies the tree, finds the deciding line, and explains lines in Raft's terms
//	follow   traces a message from the line that sent it to the line that handled it
//	reach    finds a run that reaches a given line
//	panel    holds the state of the Source tab, and draws it
//	terminal prints the call tree as text
//
// Tests that need the traced copy are all in this directory, so that it is compiled only once for them.
//
// # Terms
//
//	library        etcd/raft
//	traced copy    the library with calls to package probe inserted; tools/traced generates it during the build
//	site           an instrumented piece of the library's source, such as a function, a statement or an operand
//	line           a statement or a case clause (probe.Site), or one execution of it (calls.Line)
//	deciding line  the line that best explains an event's outcome, such as the check that made a node refuse its vote
//	fingerprint    a hash of everything that the cluster has done up to an event (see core.Fingerprint)
//
// # Limits
//
// Only short values are recorded: numbers, booleans, strings, small structs, errors, a message's type and the indexes
// of entries. The recorder keeps at most 100,000 steps per event. If there were more, the user is told, and no line is
// marked as deciding. If an event has several outcomes, guide/outcomes.go ranks them to choose the deciding line.
//
// TestBothLibrariesGiveTheSameTraces plays all lessons and 21 random runs with faults in two programs: one with the traced
// copy and the recorder on, and one with the unmodified library. Their fingerprints and whole traces must be equal, down to the
// library's log.
//
// Package guide identifies lines by text patterns called anchors. After an upgrade of the library,
// TestGuideFitsTheLibrary lists the anchors that match no line, or several.
//
// # Where Glassraft intervenes
//
// Some values can't be explained by the library's source alone. The user then sees a note, next to the affected line if
// there is one.
//
//   - the election timeout: The library picks a random one. After each input, Glassraft overwrites it with a value that
//     is derived from the seed, or that a script has set. The library's own value is not shown.
//   - a Raft rule that is switched off: The same lines run, but on other values: Glassraft changes the message, or a
//     field of the node, before or after the call. The note says what was changed, or that no decision was affected.
//   - a deliberate bug in the driver: The note says what the driver did wrong, or that the bug had no effect.
//   - proposals and reads: Glassraft builds their messages itself to follow each request, so the tree starts at RawNode.Step, not
//     at Propose or ReadIndex.
//   - a restart: If the state machine has applied more than the commit index on disk, the driver reports the higher index.
//   - snapshots: The driver may take a new snapshot when the library asks for one, and a script may send a snapshot
//     unasked. A membership change that an accepted snapshot covers doesn't reach the library.
//   - a panic: Glassraft catches it, and takes only that node down.
package main
