package view

import (
	"cmp"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// BandTracker observes the events of a run, and keeps track of its bands. The zero value is ready for a new run. A
// history.History has its own tracker.
type BandTracker struct {
	elections []bandState
	entries   []bandState // the uncommitted entries, the last committed entry, and the last committed client write

	lastOrder     int        // the highest bandState.order so far
	commit        core.Index // the highest index that a leader has committed
	forgottenTerm core.Term  // no new elections are tracked for this term or earlier ones
}

// trackedMax limits the number of elections, and of entries, that a tracker remembers. This bounds the time that it
// spends on an event. The limit is high enough for every node to be a candidate in the same term.
const trackedMax = 64

// Clone returns an independent tracker that has seen the same events.
func (t *BandTracker) Clone() *BandTracker {
	c := *t
	c.elections, c.entries = slices.Clone(t.elections), slices.Clone(t.entries)
	return &c
}

// Observe must be called after every event of a run, with its effects.
func (t *BandTracker) Observe(c *core.Cluster, effects core.Effects) {
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.MessageSent:
			if m := fx.Message; m.Raft.GetType() == raftpb.MsgVoteResp && !m.Raft.GetReject() {
				t.addVote(c, m.From(), m.To(), core.Term(m.Raft.GetTerm()))
			}
		case core.HardStateSaved:
			t.onHardStateSaved(c, fx)
		case core.EntriesAppended:
			for _, e := range fx.Entries {
				t.addCopy(c, c.Nodes()[fx.Node-1], e)
			}
		case core.StateChanged:
			t.onStateChanged(c, fx)
		case core.ClusterForced:
			*t = BandTracker{commit: fx.Committed}
		}
	}
}

// onHardStateSaved counts a candidate's own vote when it reaches the disk. It also looks at the vote in the node's
// memory, because a driver with a break may save the term without the vote.
func (t *BandTracker) onHardStateSaved(c *core.Cluster, fx core.HardStateSaved) {
	saved, state := fx.After.Vote, c.Nodes()[fx.Node-1].State()
	isOwnVote := saved.Node == fx.Node || state.Term == saved.Term && state.Vote == fx.Node
	if isOwnVote && saved != fx.Before.Vote {
		t.addVote(c, fx.Node, fx.Node, saved.Term)
	}
}

func (t *BandTracker) onStateChanged(c *core.Cluster, fx core.StateChanged) {
	led, leads := fx.Before.Role == core.Leader, fx.After.Role == core.Leader
	if leads && !led { // A candidate can win before its own vote is on disk.
		t.addVote(c, fx.Node, fx.Node, fx.After.Term)
	}
	if (led || leads) && fx.After.Commit > fx.Before.Commit {
		t.commitUpTo(c, c.Nodes()[fx.Node-1], fx.After.Commit)
	}
}

func (t *BandTracker) addVote(c *core.Cluster, voter, candidate core.NodeID, term core.Term) {
	if len(t.elections) >= trackedMax {
		t.forgetOldestTerm()
	}
	i := slices.IndexFunc(t.elections, func(k bandState) bool { return k.term == term && k.candidate == candidate })
	if i < 0 {
		n, err := c.Node(candidate)
		if err != nil || term <= t.forgottenTerm {
			return
		}
		i = len(t.elections)
		t.elections = append(t.elections, bandState{term: term, candidate: candidate, voters: membership.VotersOf(n.Membership())})
	}
	t.addMembers(&t.elections[i], nodeset.Of(voter))
}

// forgetOldestTerm makes room by dropping the elections of the oldest term. It spares the term of the newest election
// band. Otherwise an isolated node, which starts one election after another, would evict the band that is being shown.
func (t *BandTracker) forgetOldestTerm() {
	var spared, oldest core.Term
	if newest := newestBand(t.elections, nil); newest != nil {
		spared = newest.term
	}
	for _, k := range t.elections {
		if k.term != spared {
			oldest = min(cmp.Or(oldest, k.term), k.term)
		}
	}
	t.elections = slices.DeleteFunc(t.elections, func(k bandState) bool { return k.term == oldest })
	t.forgottenTerm = max(t.forgottenTerm, oldest)
}

// addCopy records that a node has written an entry to its disk.
func (t *BandTracker) addCopy(c *core.Cluster, writer *core.Node, e *raftpb.Entry) {
	if i := slices.IndexFunc(t.entries, func(k bandState) bool { return k.isForEntry(e) }); i >= 0 {
		if k := &t.entries[i]; !k.committed {
			t.addMembers(k, nodeset.Of(writer.ID()))
		}
		return
	}
	k := bandState{term: core.Term(e.GetTerm()), entry: e}
	if k.index() <= t.commit && !isSuperseded(c, &k) {
		return // The writer is only catching up on an entry that is already committed.
	}
	k.voters = membership.VotersOf(cmp.Or(k.leader(c), writer).Membership())
	// The entry may have been tracked before, and evicted because of trackedMax. So look for it on all disks.
	t.addMembers(&k, k.holders(c).With(writer.ID()))
	if len(t.entries) >= trackedMax {
		oldest := slices.IndexFunc(t.entries, func(k bandState) bool { return !k.committed })
		t.entries = slices.Delete(t.entries, oldest, oldest+1)
	}
	t.entries = append(t.entries, k)
}

// isSuperseded reports whether a different entry is known to be committed at the index of k's entry.
func isSuperseded(c *core.Cluster, k *bandState) bool {
	for _, n := range c.Nodes() {
		if purged, last := n.Disk().LogState(); purged.Index < k.index() && k.index() <= min(last.Index, n.Saved().Commit) {
			return !k.isStoredBy(n)
		}
	}
	return false
}

func (t *BandTracker) addMembers(k *bandState, nodes nodeset.Set) {
	before := k.members
	k.members |= nodes
	becomesMajority := k.voters.IsQuorum(k.members) && !k.voters.IsQuorum(before)
	if k.members.Len() >= 2 && (k.order == 0 || becomesMajority) {
		t.lastOrder++
		k.order = t.lastOrder
	}
}

// commitUpTo marks the leader's entries up to index as committed, after which their bands gain no members. It then
// drops the entries that Bands can no longer return.
func (t *BandTracker) commitUpTo(c *core.Cluster, leader *core.Node, index core.Index) {
	t.commit = max(t.commit, index)
	var last, lastWrite *raftpb.Entry
	for i := range t.entries {
		k := &t.entries[i]
		if !k.committed && k.index() <= index && k.isInLogOf(leader) {
			k.committed, k.voters = true, membership.VotersOf(leader.Membership())
		}
		if k.committed && k.entry.GetIndex() >= last.GetIndex() {
			last = k.entry
		}
		if k.committed && k.isWrite() && k.entry.GetIndex() >= lastWrite.GetIndex() {
			lastWrite = k.entry
		}
	}
	t.entries = slices.DeleteFunc(t.entries, func(k bandState) bool {
		if k.committed {
			return k.entry != last && k.entry != lastWrite
		}
		return k.index() <= index && k.holders(c) == 0
	})
}
