package check

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// Leader Append-Only is about raft's own log, which is the log on disk followed by the unsaved entries
// (core.Node.Unsaved). With asynchronous storage writes, a node can win an election while writes from its time as a
// follower are still queued. When those writes finish, they may truncate the disk, but only to match what raft's log
// already was. So it is not a violation if a leader truncates its disk or writes entries from older terms. The
// following are violations:
//
//   - raft's own log gets shorter while the node leads;
//   - the leader appends a request at an index that its log had already reached;
//   - the leader writes an entry from its own term at an index that its log had reached when it was elected, which
//     means that the entry replaced another;
//   - the leader overwrites an entry from its own term on disk. Writes complete in order, so this cannot be a write
//     from before its election.
//
// Together, these checks find every entry that a leader replaces or deletes, at the latest when the change is written.
// Their cost doesn't depend on the length of the log or on the number of unsaved entries.

// leaderLog describes a leader's log during its term.
type leaderLog struct {
	term core.Term  // the term that the node leads; 0 if it is not a leader
	base core.Index // last index of the log before the first entry of this term
	last core.Index // highest index that the log is known to have reached
}

// checkNewLeader checks Election Safety and Leader Completeness when a node becomes leader.
func (c *Checker) checkNewLeader(n *nodeModel, term core.Term) {
	other, known := c.leaders[term]
	if known && other != n.id {
		c.reportViolation(ElectionSafety, []core.NodeID{other, n.id},
			"{node} becomes leader of term {term}, but {peer} was elected in that term already.", n.id, term, other)
	}
	c.leaders[term] = n.id
	unsaved := c.unsavedEntries(n)
	n.leadership = leaderLog{term: term, last: n.lastIndex(unsaved)}
	n.leadership.base = n.leadership.last
	for i := len(unsaved) - 1; i >= 0 && core.Term(unsaved[i].GetTerm()) == term; i-- {
		n.leadership.base-- // exclude the no-op entry, which raft appends as soon as the node is elected
	}
	c.checkLeaderCompleteness(n, term, unsaved)
}

// checkLeaderCompleteness checks Leader Completeness. Votes can arrive late, so a node may
// become leader of a term when a later term has already committed more. It only
// needs the entries that were committed in earlier terms. By Log Matching, a
// log with the last of those has all of them.
func (c *Checker) checkLeaderCompleteness(n *nodeModel, term core.Term, unsaved []*raftpb.Entry) {
	for i := len(c.committed) - 1; i >= 0; i-- {
		if required := c.committed[i]; required.term < term {
			if !n.hasEntry(required.id, unsaved) {
				c.reportViolation(LeaderCompleteness, distinctNodes(required.node, n.id),
					"{node} becomes leader of term {term} without entry {entry}, which {peer} considered committed in term {earlier}.",
					n.id, term, required.id, required.node, required.term)
			}
			return
		}
	}
}

// checkLaterLeaders checks Leader Completeness when an old leader commits an entry after a later term has already
// elected a leader. It reports each of these later leaders once, for the first committed entry that it lacks.
func (c *Checker) checkLaterLeaders(commit commitRecord) {
	for _, n := range c.nodes {
		if n == nil || n.leadership.term <= commit.term {
			continue
		}
		unsaved := c.unsavedEntries(n)
		reported := len(c.committed) > 0 && !n.hasEntry(c.committed[len(c.committed)-1].id, unsaved)
		if !reported && !n.hasEntry(commit.id, unsaved) {
			c.reportViolation(LeaderCompleteness, distinctNodes(commit.node, n.id),
				"{node} commits entry {entry} in term {term}, but {leader} leads term {later} without it.", commit.node, commit.id, commit.term, n.id, n.leadership.term)
		}
	}
}

// onRequestAppended checks that a leader appended a request after the end of its log (Leader Append-Only).
func (c *Checker) onRequestAppended(fx core.RequestAppended) {
	n := c.node(fx.Leader)
	if n.leadership.term == 0 {
		return
	}
	if fx.ID.Index <= n.leadership.last {
		c.reportViolation(LeaderAppendOnly, []core.NodeID{n.id},
			"{node}, leader of term {term}, puts a request at index {index}, though its log reached up to {last}.",
			n.id, n.leadership.term, fx.ID.Index, n.leadership.last)
	}
	n.leadership.last = max(n.leadership.last, fx.ID.Index)
}

// checkLeaderWrite checks the entries that a leader is about to write to its disk.
func (c *Checker) checkLeaderWrite(n *nodeModel, entries []*raftpb.Entry) {
	first, d := core.Index(entries[0].GetIndex()), &n.disk
	if last, _ := d.term(d.last); d.last >= first && last == n.leadership.term {
		c.reportViolation(LeaderAppendOnly, []core.NodeID{n.id},
			"{node}, leader of term {term}, overwrites its own entry {entry}.", n.id, n.leadership.term, core.LogID{Term: last, Index: max(first, n.leadership.base+1)})
		return
	}
	if first > n.leadership.base {
		return
	}
	for _, e := range entries {
		id := entryID(e)
		if id.Term == n.leadership.term && id.Index <= n.leadership.base {
			c.reportViolation(LeaderAppendOnly, []core.NodeID{n.id},
				"{node}, leader of term {term}, writes its entry {entry} where its log had another when it was elected.", n.id, n.leadership.term, id)
			return
		}
	}
}

// checkLeaderLogLength checks that a leader's log has not become shorter. It skips a node that went down during the
// event, because its unsaved entries are gone and its last write may be incomplete.
func (c *Checker) checkLeaderLogLength(n *nodeModel) {
	if actual, err := c.cluster.Node(n.id); err != nil || !actual.Up() {
		return
	}
	last := n.lastIndex(c.unsavedEntries(n))
	if last < n.leadership.last {
		c.reportViolation(LeaderAppendOnly, []core.NodeID{n.id},
			"{node}, leader of term {term}, has a log that ends at index {last}, though it reached up to {reached}.", n.id, n.leadership.term, last, n.leadership.last)
	}
	n.leadership.last = last
}

// unsavedEntries returns the part of a node's log that is not on disk.
func (c *Checker) unsavedEntries(n *nodeModel) []*raftpb.Entry {
	actual, err := c.cluster.Node(n.id)
	if err != nil {
		return nil
	}
	return actual.Unsaved()
}

// lastIndex returns the last index of raft's own log.
func (n *nodeModel) lastIndex(unsaved []*raftpb.Entry) core.Index {
	if len(unsaved) > 0 {
		return core.Index(unsaved[len(unsaved)-1].GetIndex())
	}
	return n.disk.last
}

// term returns the term of an entry in raft's own log. It returns false if the index is beyond the end of the log, or
// before the last index of an installed snapshot.
func (n *nodeModel) term(index core.Index, unsaved []*raftpb.Entry) (core.Term, bool) {
	if len(unsaved) == 0 || uint64(index) < unsaved[0].GetIndex() {
		return n.disk.term(index)
	}
	if at := uint64(index) - unsaved[0].GetIndex(); at < uint64(len(unsaved)) {
		return core.Term(unsaved[at].GetTerm()), true
	}
	return 0, false
}

// hasEntry reports whether raft's own log has an entry, or a snapshot that covers
// it.
func (n *nodeModel) hasEntry(id core.LogID, unsaved []*raftpb.Entry) bool {
	term, found := n.term(id.Index, unsaved)
	return found && term == id.Term || id.Index < n.disk.snapshotIndex
}
