// Command worker runs the web app's slow or rarely needed tasks. It exports runs for other tools, generates QR codes,
// analyses the logs of real clusters, grades homework, lints lessons, classifies zip archives, searches for runs, and
// finds the move that lost a challenge.
//
// It is a separate WebAssembly module that is loaded on demand, so that the web app starts faster. The exporters alone,
// together with etcd/raft's tracing code (build tag with_tla), would make up a tenth of the main module.
//
// It runs in a Web Worker, so the page stays responsive, and it exits after one task. It has no access to the page's
// state: web/src/worker-client.js starts it, and web/src/worker/task.js passes in the task and returns the result.
//
// Start with runTask in main.go, which dispatches to the other files. main_other.go lets the package build on other
// platforms.
package main
