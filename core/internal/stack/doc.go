// Package stack describes where a panic happened. A description names functions, files and lines, but no folders or
// addresses, so it may go into a script that is shared. It never goes into traces, fingerprints or outputs: the lines
// differ between versions of the library.
//
// The functions that begin with Of must be called by the deferred function that recovers from the panic.
package stack
