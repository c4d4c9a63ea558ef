// Package splitmix is the hash function behind the engine's deterministic random numbers and its state hashes. Saved runs
// depend on its results, so they must never change.
//
//	bits := splitmix.Sum(seed, purpose, node, term, role)
package splitmix
