// Package hooks lets the packages of the engine call each other's unexported functions. Exporting those would make them
// part of the stable API. The package that owns a function assigns it to a variable here in its init function, and nothing
// changes the variable afterwards. The functions that take a node read it through raftstate.AccessorOf, which package
// core sets in the same way.
//
// Packages check, history, recovery and view set these variables, so this package can't import them.
// Their types appear here as any.
//
//	atOnce, afterWrite, reads := hooks.Unsent(node)
package hooks
