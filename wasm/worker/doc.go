// Command worker runs the page's slow or rarely needed tasks: it exports a run in the formats of other tools, encodes links as
// QR codes, explains the logs of a real cluster, grades results, checks lessons, looks into archives, and searches for runs
// and for the move that lost a challenge.
//
// It is a program of its own so that the page starts faster, and it is loaded on demand. The exporters alone, with the part of the
// raft library that writes its own trace (build tag with_tla), would make up a tenth of the page.
//
// It runs one task in a Web Worker and exits, so the page stays responsive. It knows nothing about the page:
// web/src/worker-client.js starts it, and web/src/worker/task.js sets the task and returns the result.
//
// Read main.go (the tasks), then export.go, qrcode.go, logs.go, grade.go, archive.go, find.go and dead_end.go.
// main_other.go is for all other platforms.
package main
