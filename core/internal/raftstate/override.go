package raftstate

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// This file has what a driver needs to switch off a rule of Raft: it reads raft's log, and overrides the fields that
// raft's decisions depend on. A node with all rules on uses none of it.

// LastIndex returns the index of the last entry in raft's log, stable or not.
func (a Accessor) LastIndex() uint64 {
	if u := &a.raft.raftLog.unstable; len(u.entries) > 0 || u.snapshot != nil {
		return a.LastUnstableIndex()
	}
	last, _ := a.raft.raftLog.storage.LastIndex() // a storage in memory cannot fail
	return last
}

// Term returns the term of an entry in raft's log, stable or not; 0 if the log does not have it.
func (a Accessor) Term(index uint64) uint64 {
	u := &a.raft.raftLog.unstable
	switch {
	case index > a.LastIndex():
		return 0
	case index >= u.offset && len(u.entries) > 0:
		return u.entries[index-u.offset].GetTerm()
	case u.snapshot != nil && u.snapshot.GetMetadata().GetIndex() == index:
		return u.snapshot.GetMetadata().GetTerm()
	}
	term, _ := a.raft.raftLog.storage.Term(index) // 0 after an error
	return term
}

// CutAfter deletes what follows an entry of raft's log. The entry becomes unstable, so that writing it cuts the log on disk too.
func (a Accessor) CutAfter(e *raftpb.Entry) {
	u, index := &a.raft.raftLog.unstable, e.GetIndex()
	u.offset, u.offsetInProgress = min(u.offset, index), min(u.offsetInProgress, index)
	u.entries = append(slices.Clip(u.entries[:index-u.offset]), e)
}

// SetVote overrides whom the node has voted for, and whom it takes for the leader.
func (a Accessor) SetVote(vote, leader uint64) { a.raft.Vote, a.raft.lead = vote, leader }

// GrantAllVotes records every voter's vote for a candidate or pre-candidate.
func (a Accessor) GrantAllVotes() {
	for id := range a.raft.trk.Voters.IDs() {
		a.raft.trk.Votes[id] = true
	}
}

// SetCommit overrides the commit index.
func (a Accessor) SetCommit(index uint64) { a.raft.raftLog.committed = index }

// PretendTerm overrides the node's term. restore puts the real term back, also into the messages that raft has created since.
func (a Accessor) PretendTerm(term uint64) (restore func()) {
	r := a.raft
	actual, unsent := r.Term, len(r.msgs)
	r.Term = term
	return func() {
		r.Term = actual
		for _, m := range r.msgs[unsent:] {
			m.Term = new(actual)
		}
	}
}

// SetLeaseReads overrides raft.Config.ReadOnlyOption.
func (a Accessor) SetLeaseReads(lease bool) {
	a.raft.readOnly.option = raft.ReadOnlySafe
	if lease {
		a.raft.readOnly.option = raft.ReadOnlyLeaseBased
	}
}

// HeldReads returns how many reads wait for the leader to commit an entry of its term.
func (a Accessor) HeldReads() int { return len(a.raft.pendingReadIndexMessages) }

// PendingChange returns the index that a leader must have applied before it starts a configuration change.
func (a Accessor) PendingChange() uint64 { return a.raft.pendingConfIndex }

// SetPendingChange overrides that index.
func (a Accessor) SetPendingChange(index uint64) { a.raft.pendingConfIndex = index }
