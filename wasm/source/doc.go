// Command source shows the lines of etcd/raft that ran in an event. It is the only program that is built with the traced copy of
// the library, which tools/traced writes.
//
// In a browser, it runs in a Web Worker for as long as the page does. It keeps a copy of the page's run, and draws the tab Source.
// Elsewhere, glassraft play -source builds and runs it to print the same calls.
//
// An event passes through the packages below:
//
//	replay   does the event again, and compares its fingerprint with that of the unmodified library
//	probe    meanwhile records what the traced copy reports
//	calls    makes a tree of that
//	guide    knows Raft: it folds the tree, finds the line that decided, and says what lines mean
//	follow   finds the line that sent a message, and the one that handled it
//	reach    finds a run that reaches a line
//	panel    keeps the state of the tab, and draws it
//	terminal prints the same calls as text
//
// Tests that need the traced copy are all in this folder, so that it is compiled only once for them.
//
// # Limits
//
// Only short values are recorded: numbers, truth values, strings, small structs, errors, a message's type and the indexes of
// entries. The recorder keeps at most 100,000 steps of an event, and says when there were more; no line is then marked as
// deciding. If an event has several outcomes, the most important one in guide/outcomes.go decides.
//
// TestBothLibrariesGiveTheSameTraces plays all lessons and 21 random runs with faults in two programs: one with the traced
// copy and the recorder on, and one with the unmodified library. Their fingerprints and whole traces must be equal, down to the
// library's log.
//
// After an upgrade of the library, TestGuideFitsTheLibrary lists the anchors that match no line, or several.
//
// # Where Glassraft intervenes
//
// Some values can't be explained by the library's source alone. A note says so, at the line if there is one.
//
//   - the election timeout: The library draws a random one. After each input, Glassraft overwrites it with one that follows from
//     the seed, or that a script has set. The library's own number is not shown.
//   - a rule that is switched off: The same lines run, but on other values: Glassraft changes the message, or a field of the
//     node, before or after the call. The note says which, or that it changed no decision in this event.
//   - a deliberate bug of the driver: The note says what the driver did wrong, or that its bug didn't act in this event.
//   - proposals and reads: Glassraft builds their messages itself to follow each request, so the tree starts at RawNode.Step, not
//     at Propose or ReadIndex.
//   - a restart: If the state machine has applied more than the commit index on disk, the driver reports the higher index.
//   - snapshots: The driver may take a new snapshot when the library asks for one, and a script may send one that it didn't ask
//     for. A membership change that an accepted snapshot covers doesn't reach the library.
//   - a panic: Glassraft catches it, and takes only that node down.
package main
