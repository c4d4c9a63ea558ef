package raftstate

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// This file has what the driver needs to switch off a rule of Raft: methods that read raft's log, and methods that
// override the fields that raft's decisions depend on. A node with all rules on overrides none of these fields.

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

// TruncateAfter truncates raft's log after the entry e. It marks e as unstable, so that writing e again truncates the log on
// disk too.
func (a Accessor) TruncateAfter(e *raftpb.Entry) {
	u, index := &a.raft.raftLog.unstable, e.GetIndex()
	u.offset, u.offsetInProgress = min(u.offset, index), min(u.offsetInProgress, index)
	u.entries = append(slices.Clip(u.entries[:index-u.offset]), e)
}

// SetVote overrides the node's vote, and the leader that it knows of.
func (a Accessor) SetVote(vote, leader uint64) { a.raft.Vote, a.raft.lead = vote, leader }

// GrantAllVotes records every voter's vote for a candidate or pre-candidate.
func (a Accessor) GrantAllVotes() {
	for id := range a.raft.trk.Voters.IDs() {
		a.raft.trk.Votes[id] = true
	}
}

// SetCommit overrides the commit index.
func (a Accessor) SetCommit(index uint64) { a.raft.raftLog.committed = index }

// PretendTerm overrides the node's term. restore puts the real term back, both in the node and in the messages that
// raft has added to its msgs in the meantime.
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

// SetPendingChange overrides the index that PendingChange returns.
func (a Accessor) SetPendingChange(index uint64) { a.raft.pendingConfIndex = index }
