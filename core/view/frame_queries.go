package view

import (
	"cmp"
	"slices"

	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// This file answers the questions that explanations ask about a frame's nodes, logs and messages. It has no sentences.

// hasRole reports whether the node is up and has the role r.
func (n *Node) hasRole(r core.Role) bool { return n.Role == r.String() }

// role returns the role of a node that is up.
func (n *Node) role() core.Role {
	for _, r := range []core.Role{core.Leader, core.Candidate, core.PreCandidate} {
		if n.hasRole(r) {
			return r
		}
	}
	return core.Follower
}

// is reports whether the message has the type t.
func (m *Message) is(t raftpb.MessageType) bool { return m.Type == t.String() }

// is reports whether the progress is in the state s.
func (p Progress) is(s tracker.StateType) bool { return p.State == s.String() }

// isLeaderMessage reports whether raft assumes that only leaders send this type of message.
func (m *Message) isLeaderMessage() bool {
	return m.is(raftpb.MsgApp) || m.is(raftpb.MsgHeartbeat) || m.is(raftpb.MsgSnap)
}

// acknowledgesIndex reports whether the message acknowledges an append request or a snapshot, and names an index.
func (m *Message) acknowledgesIndex() bool {
	return m.is(raftpb.MsgAppResp) && m.Index > 0 && !m.Reject
}

// Lacks reports whether a rule of Raft is switched off on the node.
func (n *Node) Lacks(r core.Rule) bool { return slices.Contains(n.Without, r.String()) }

// isVoter reports whether another node is a voter in this node's configuration.
func (n *Node) isVoter(id core.NodeID) bool {
	return membership.IsVoter(core.Membership(n.Membership), id)
}

// isUnknownCandidate reports whether the node has a configuration that doesn't include the candidate id.
func (n *Node) isUnknownCandidate(id core.NodeID) bool {
	return len(n.Membership.Voters) > 0 && !n.Membership.has(id)
}

// has reports whether a node belongs to the configuration.
func (m Membership) has(id core.NodeID) bool { return membership.IsMember(core.Membership(m), id) }

// IsQuorum reports whether counts returns true for a majority of the voters. A joint configuration needs a majority of
// both the incoming and the outgoing voters.
func (m Membership) IsQuorum(counts func(voter core.NodeID) bool) bool {
	voters := membership.VotersOf(core.Membership(m))
	var counted nodeset.Set
	for id := range voters.All().All() {
		if counts(id) {
			counted = counted.With(id)
		}
	}
	return voters.IsQuorum(counted)
}

// awaitsSnapshot reports whether raft has accepted a leader's snapshot that is not
// on disk yet. Until then, Log shows what the disk holds.
func (n *Node) awaitsSnapshot() bool { return n.Up && n.Commit > n.Log.Last().Index }

// lastEntry returns the ID of the last entry in raft's log. It differs from Log.Last while a snapshot is waiting to be
// written to disk.
func (n *Node) lastEntry() core.LogID { return cmp.Or(n.raftLogEnd, n.Log.Last()) }

// hasSameVoters reports whether two configurations have the same lists of voters.
func (m Membership) hasSameVoters(other Membership) bool {
	return slices.Equal(m.Voters, other.Voters) && slices.Equal(m.Outgoing, other.Outgoing)
}

// termAt returns the term of an entry or of the last compacted one; 0 for any other index.
func (l Log) termAt(i core.Index) core.Term {
	if i == l.Compacted.Index {
		return l.Compacted.Term
	}
	e, _ := l.At(i)
	return e.ID.Term
}

// hardStateBefore returns the hard state that the disk will hold when the
// operation begins.
func (n *Node) hardStateBefore(id core.OpID) core.HardState {
	h := n.Saved
	for _, op := range n.Pending {
		if op.ID.Seq < id.Seq && op.HardState != nil {
			h = *op.HardState
		}
	}
	return core.HardState{Vote: core.Vote{Term: h.Term, Node: h.Vote}, Commit: h.Commit}
}

// CommittedTerm returns the term of the last committed entry; 0 if there is none.
func (n *Node) CommittedTerm() core.Term {
	if e, ok := n.Log.At(n.Commit); ok {
		return e.ID.Term
	}
	return n.Log.Compacted.Term
}

// lastReadNumber returns the number of a leader's latest read.
func (n *Node) lastReadNumber() int { return n.confirmedReads + n.unconfirmedReads }

// progressOf returns a leader's replication progress for a node, which may be the leader
// itself; zero if there is none.
func (n *Node) progressOf(id core.NodeID) Progress {
	if i := slices.IndexFunc(n.Progress, func(p Progress) bool { return p.Node == id }); i >= 0 {
		return n.Progress[i]
	}
	return Progress{}
}

// votersWithIndex returns the voters that acknowledged an index to this leader.
func (n *Node) votersWithIndex(i core.Index) []core.NodeID {
	var ids []core.NodeID
	for _, p := range n.Progress {
		if p.Match >= i && !p.Learner {
			ids = append(ids, p.Node)
		}
	}
	return ids
}

// majorityIndex returns the highest index that a majority of each list of voters has acknowledged to a leader; 0 for other nodes.
func (n *Node) majorityIndex() core.Index {
	voters := membership.VotersOf(core.Membership(n.Membership))
	highest := core.Index(0)
	for _, p := range n.Progress {
		if p.Match > highest && voters.IsQuorum(nodeset.Of(n.votersWithIndex(p.Match)...)) {
			highest = p.Match
		}
	}
	return highest
}

// hasEntryOnDisk looks up the entry at index i in the reference node's log. It reports whether the disk of the node id
// has the same entry, or a snapshot that covers it. A node that acknowledged the entry may have lost it since, or never
// had it, because disks can be wiped and drivers can have bugs.
func (f *Frame) hasEntryOnDisk(id, reference core.NodeID, i core.Index) bool {
	n, there := f.Node(id)
	if !there {
		return false
	}
	if i <= max(n.Log.Compacted.Index, n.Log.Snapshot.ID.Index) {
		return true
	}
	e, held := n.Log.At(i)
	other, _ := f.Node(reference)
	want, known := other.Log.At(i)
	return held && e.OnDisk && (!known || e.isSameAs(want))
}

// mayHideOtherEntry reports whether the run is unsound, and one of the nodes has a snapshot that covers index i. Such a
// snapshot may hold the result of an entry other than the leader's, and the frame can't tell.
func (f *Frame) mayHideOtherEntry(nodes []core.NodeID, i core.Index) bool {
	return f.unsound && slices.ContainsFunc(f.Nodes, func(n Node) bool {
		return slices.Contains(nodes, n.ID) && i <= max(n.Log.Compacted.Index, n.Log.Snapshot.ID.Index)
	})
}

// isSameAs reports whether two entries are equal. It compares the contents as well as the IDs, because in an unsound
// run two leaders of one term can create different entries with the same ID.
func (e Entry) isSameAs(other Entry) bool {
	return e.ID == other.ID && e.Kind == other.Kind && e.Text == other.Text
}

// hasEntry reports whether the log has an entry, or has compacted it.
func (l Log) hasEntry(id core.LogID) bool {
	entry, found := l.At(id.Index)
	return found && entry.ID == id || id.Index <= l.Compacted.Index
}

// firstConfChangeAfter returns the log's first configuration change after an index; false if there is
// none.
func (l Log) firstConfChangeAfter(i core.Index) (Entry, bool) {
	for i = max(i, l.Compacted.Index) + 1; i <= l.Last().Index; i++ {
		if e, _ := l.At(i); e.Kind == KindConfiguration {
			return e, true
		}
	}
	return Entry{}, false
}

// addedEntries compares two versions of a log, and returns the entries that only the later version has.
func addedEntries(was, now *Log) []Entry {
	var added []Entry
	for _, e := range now.Entries[commonPrefixLength(was, now):] {
		if old, ok := was.At(e.ID.Index); !ok || old.ID != e.ID {
			added = append(added, e)
		}
	}
	return added
}

// countDeleted counts the entries that a log has lost since an earlier state, other than by compaction.
func countDeleted(was, now *Log) int {
	deleted := 0
	for _, e := range was.Entries[commonPrefixLength(was, now):] {
		kept, ok := now.At(e.ID.Index)
		if e.ID.Index > now.Compacted.Index && (!ok || kept.ID != e.ID) {
			deleted++
		}
	}
	return deleted
}

// isOnlyVoter reports whether a node's configuration has no voter but itself, in either half if it is joint.
func (n *Node) isOnlyVoter() bool {
	return n.Membership.IsQuorum(func(id core.NodeID) bool { return id == n.ID })
}

// CoveredIndex returns the index up to which the node has discarded its log, either by compaction or by accepting a
// leader's snapshot. That snapshot may not be on disk yet.
func (n *Node) CoveredIndex() core.Index { return max(n.Log.Compacted.Index, n.unsavedSnapshot) }

// Lease returns how long a follower trusts its leader after hearing from it. On a leader, the same duration is the
// interval between quorum checks. A slow clock makes it longer. It is 0 without CheckQuorum, and while the node is
// down.
func (n *Node) Lease() core.Time { return n.lease }
