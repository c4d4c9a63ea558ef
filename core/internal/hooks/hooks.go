package hooks

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// Package core sets these. node is a *core.Node that is up. The caller must not change the results.
var (
	// Unsent returns what raft holds for the next Ready, oldest first: the messages that may leave at once, those that must
	// wait for the Ready's write, and the answers to the node's own reads.
	Unsent func(node any) (atOnce, afterWrite []*raftpb.Message, reads []raft.ReadState)
	// UnsavedSnapshot returns a snapshot that raft has accepted, but does not know to be on disk; nil if there is none.
	UnsavedSnapshot func(node any) *raftpb.Snapshot
)

// NeverHolds reports whether a script.Condition is false in every cluster because of its constant comparisons. Package
// script sets it.
var NeverHolds func(condition any) bool

// Package check sets these. checker is a *check.Checker.
var (
	// Report records a check.Violation that the caller has found with a check of its own. Violations then lists it. If its
	// property is Linearizability, Judge does instead, provided that JudgesAnswers is false.
	Report func(checker, violation any)
	// StepDigest returns a hash of what the checks of single steps remember; 0 if they are off.
	StepDigest func(checker any) uint64
)
