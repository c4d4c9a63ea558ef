// Package source connects the model to the Source tab, which shows the lines of etcd/raft that ran in an event. It
// opens the tab, decides which event the tab shows, and carries out the tab's requests.
//
// A separate program, wasm/source, holds the tab's state and draws it. Package wasm sends the run to that program,
// using wasm/source/mirror.
package source
