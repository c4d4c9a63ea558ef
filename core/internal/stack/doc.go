// Package stack describes where a panic happened. A description names functions, files and lines, but no directories or
// addresses, so it is safe to include in a script that users share. It must stay out of traces, fingerprints and the
// output of scripts, because line numbers differ between versions of etcd/raft.
//
// OfMachine and OfLibrary must be called from the deferred function that recovers from the panic.
package stack
