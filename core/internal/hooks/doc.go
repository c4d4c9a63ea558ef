// Package hooks lets the packages of the engine call what the others among them do not export, because their exports are
// promised to users. The package that owns a function sets its variable in init, and nothing changes it afterwards. The functions
// about a node read it through raftstate.AccessorOf, which package core sets in the same way.
//
// This package cannot import those that import it, so their types appear here as any.
//
//	atOnce, afterWrite, reads := hooks.Unsent(node)
package hooks
