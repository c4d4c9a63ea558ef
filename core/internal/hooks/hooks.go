package hooks

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core/internal/raftstate"
)

// Unsent returns what the raft of a *core.Node holds for the next Ready.
func Unsent(node any) (atOnce, afterWrite []*raftpb.Message, reads []raft.ReadState) {
	return raftstate.AccessorOf(node).Unsent()
}

// WaitingReads returns how many reads wait in the raft of a *core.Node, for a commit in its term or for a majority's confirmation.
func WaitingReads(node any) int {
	a := raftstate.AccessorOf(node)
	_, unconfirmed := a.Reads()
	return a.HeldReads() + unconfirmed
}

// UnsavedSnapshot returns a snapshot that the raft of a *core.Node does not know to be on disk, or nil.
func UnsavedSnapshot(node any) *raftpb.Snapshot { return raftstate.AccessorOf(node).UnstableSnapshot() }

// Package check sets these. checker is a *check.Checker.
var (
	// Report records a check.Violation that the caller has found with a check of its own. Violations then lists it. If its
	// property is Linearizability, Judge does instead, provided that JudgesAnswers is false.
	Report func(checker, violation any)
	// StepDigest returns a hash of what the checks of single steps remember; 0 if they are off.
	StepDigest func(checker any) uint64
	// Ledger returns the checker's *ledger.Ledger.
	Ledger func(checker any) any
	// Past returns the checker's past.Past.
	Past func(checker any) any
)

// CheckRecoveryQuickly is like recovery.Check, but does only the phase with one recovery.Healing, checks no safety in it, and takes a slow
// cluster for a stuck one. Package recovery sets it.
var CheckRecoveryQuickly func(cluster, checker, healing any) any

// CheckStuck is like recovery.Check, but tries no other winners of an election, which can't make the outcome Stuck. Package recovery sets it.
var CheckStuck func(cluster, checker any) any

// ProvokeRecovery does the last events of a search's run in a recovery.Run: faults that make a recovery hard, and the steps that
// Raft leaves to an operator. Package recovery sets it.
var ProvokeRecovery func(run, checker any, seed uint64)
