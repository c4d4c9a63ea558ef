// Package raftstate accesses the unexported fields of etcd/raft. It is the only package of the product that imports
// unsafe.
//
// The library is unmodified, but its API lacks five things that a deterministic simulator needs:
//
//   - setting the randomized election timeout, and reading timers, votes and the unstable log ([Accessor]);
//   - copying a running node, for the checkpoints of a history ([Clone]);
//   - hashing a node's state, for exhaustive search ([Hash]);
//   - overriding what a decision depends on, to switch off a rule of Raft (override.go);
//   - noticing when an upgrade of the library invalidates any of this ([CheckLayout]).
//
// With all rules on, the election timeout is the only field of a running node that the package writes to. It knows nothing
// about clusters.
//
// Read layout.go first: it declares structs that mirror the library's, and checks them by reflection. After an upgrade of
// the library, that check names each field that has changed. Update the mirror, and then clone.go if the field is a
// pointer, slice or map.
//
//	fields, err := raftstate.NewAccessor(rn)
//	fields.SetElectionTimeout(150)
package raftstate
