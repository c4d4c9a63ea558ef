package view

import (
	"cmp"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// BandTracker folds the events of a run into its bands. The zero value is ready for a new run. A history.History has one.
type BandTracker struct {
	elections []bandState
	entries   []bandState // those that are not committed, the last committed one, and the last committed write

	lastOrder     int        // the highest rank so far
	commit        core.Index // the highest index that a leader has committed
	forgottenTerm core.Term  // elections up to this term are no longer counted
}

// trackedMax limits the elections and the entries that a tracker remembers, and so its time for each event. Every node can be a
// candidate of the same term without reaching it.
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

// onHardStateSaved counts a candidate's own vote. It also asks the node's memory, because a broken driver saves only the term.
func (t *BandTracker) onHardStateSaved(c *core.Cluster, fx core.HardStateSaved) {
	saved, state := fx.After.Vote, c.Nodes()[fx.Node-1].State()
	isOwnVote := saved.Node == fx.Node || state.Term == saved.Term && state.Vote == fx.Node
	if isOwnVote && saved != fx.Before.Vote {
		t.addVote(c, fx.Node, fx.Node, saved.Term)
	}
}

func (t *BandTracker) onStateChanged(c *core.Cluster, fx core.StateChanged) {
	led, leads := fx.Before.Role == core.Leader, fx.After.Role == core.Leader
	if leads && !led { // It can win before its own vote is on disk.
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

// forgetOldestTerm makes room for more elections. It spares the term of the newest band, which a node that campaigns alone must not
// push out.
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

// addCopy counts an entry that a node has written.
func (t *BandTracker) addCopy(c *core.Cluster, writer *core.Node, e *raftpb.Entry) {
	if i := slices.IndexFunc(t.entries, func(k bandState) bool { return k.isForEntry(e) }); i >= 0 {
		if k := &t.entries[i]; !k.committed {
			t.addMembers(k, nodeset.Of(writer.ID()))
		}
		return
	}
	k := bandState{term: core.Term(e.GetTerm()), entry: e}
	if k.index() <= t.commit && !isSuperseded(c, &k) {
		return // The writer is catching up.
	}
	k.voters = membership.VotersOf(cmp.Or(k.leader(c), writer).Membership())
	t.addMembers(&k, k.holders(c).With(writer.ID())) // The disks fill in an entry that was dropped for lack of room.
	if len(t.entries) >= trackedMax {
		oldest := slices.IndexFunc(t.entries, func(k bandState) bool { return !k.committed })
		t.entries = slices.Delete(t.entries, oldest, oldest+1)
	}
	t.entries = append(t.entries, k)
}

// isSuperseded reports whether another entry is known to be committed at an entry's index.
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

// commitUpTo freezes the counts of a leader's entries up to an index, and drops the counts that can no longer be shown.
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
