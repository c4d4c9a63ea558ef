package knownfault

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/inspect"
)

// Two known bugs let a node win an election that it should have lost: TornChanges and VoteForLostLog.

// wrongLeader is a node that has won an election because of a known bug.
type wrongLeader struct {
	fault Fault
	node  core.NodeID
	term  core.Term
	wonAt int // the number of the event in which it won
	// replacedAt is 0 until the leader of a later term has committed an entry of its own, and no node still leads this
	// term or an earlier one. It is then the number of that event.
	replacedAt int
}

// tornChanges identifies two consecutive membership changes. A node knew that the first (forgotten) was committed,
// until a torn write saved the second (kept) and lost the commit index. If that node becomes the leader, its followers
// also get both changes without learning that the first is committed.
type tornChanges struct{ forgotten, kept core.LogID }

// campaign is a node's attempt to win a term.
type campaign struct {
	term      core.Term
	last      core.LogID // the end of the log that the node asked for votes with
	won       bool
	forgotten bool // the node crashed before the term was on disk
}

// onVoteRequest records a campaign that asks for votes before its term is on disk, as etcd/raft does with
// AsyncStorageWrites.
func (t *Tracker) onVoteRequest(n *core.Node, m *raftpb.Message) {
	last := core.LogID{Term: core.Term(m.GetLogTerm()), Index: core.Index(m.GetIndex())}
	c := campaign{term: core.Term(m.GetTerm()), last: last}
	node := &t.nodes[n.ID()]
	isEarly := c.term > n.Saved().Vote.Term && n.Options().AsyncStorageWrites
	if isEarly && isSound(n) && !slices.Contains(node.campaigns, c) {
		node.campaigns = append(slices.Clip(node.campaigns), c)
	}
}

// onNodeDown marks a node's campaigns as forgotten if their term never reached its disk, and discards the others.
func (t *Tracker) onNodeDown(n *core.Node) {
	node := &t.nodes[n.ID()]
	var forgotten []campaign
	for _, c := range node.campaigns {
		if c.term > n.Saved().Vote.Term {
			c.forgotten = true
			forgotten = append(forgotten, c)
		}
	}
	node.campaigns = forgotten
}

// onTornWrite records what a crash between a write's entries and its hard state has lost.
func (t *Tracker) onTornWrite(n *core.Node) {
	if !isSound(n) {
		return
	}
	node := &t.nodes[n.ID()]
	node.tornInTerm0 = n.Saved().Vote.Term == 0
	changes := inspect.ChangesOnDisk(n, n.Saved().Commit)
	if len(changes) >= 2 && changes[len(changes)-2].ID.Index <= node.commit {
		node.torn = tornChanges{forgotten: changes[len(changes)-2].ID, kept: changes[len(changes)-1].ID}
	}
}

// onWin records a new leader as a wrong leader if it has won because of a known bug.
func (t *Tracker) onWin(n *core.Node, s core.State, event int) {
	node := &t.nodes[n.ID()]
	if !n.Up() || !isSound(n) {
		return
	}
	winsWrongly := func(fault Fault) {
		t.wrongLeaders = append(t.wrongLeaders, wrongLeader{fault: fault, node: n.ID(), term: s.Term, wonAt: event})
	}
	isTwoChangesBehind := func(torn tornChanges) bool {
		return s.Commit < torn.forgotten.Index && inspect.TermAt(n, torn.kept.Index) == torn.kept.Term
	}
	if isTwoChangesBehind(node.torn) {
		t.spreadTorn = append(t.spreadTorn, node.torn)
	}
	if slices.ContainsFunc(t.spreadTorn, isTwoChangesBehind) {
		winsWrongly(TornChanges)
	}
	last := core.LogID{Index: inspect.LastIndex(n) - 1} // without the leader's no-op
	last.Term = inspect.TermAt(n, last.Index)
	node.campaigns = slices.Clone(node.campaigns)
	for i, c := range node.campaigns {
		if c.term != s.Term {
			continue
		}
		if c.forgotten && (c.won || c.last != last) {
			winsWrongly(VoteForLostLog) // it leads the term again, or with votes for another log
		}
		node.campaigns[i].won = true
	}
}

// noteReplacedLeaders sets replacedAt for the wrong leaders that have just been replaced.
func (t *Tracker) noteReplacedLeaders(c *core.Cluster) {
	for i, wrong := range t.wrongLeaders {
		isRival := func(n *core.Node) bool { return n.IsLeader() && n.State().Term <= wrong.term }
		if wrong.replacedAt != 0 || slices.ContainsFunc(c.Nodes(), isRival) {
			continue
		}
		if slices.ContainsFunc(c.Nodes(), hasCommittedAsLeader) {
			t.wrongLeaders[i].replacedAt = c.Events()
		}
	}
}

// hasCommittedAsLeader reports whether a node leads, and has committed an entry of its term.
func hasCommittedAsLeader(n *core.Node) bool {
	return n.IsLeader() && inspect.TermAt(n, n.State().Commit) == n.State().Term
}

// explainByLeader returns the bug behind a wrong leader that may have caused a violation, or "". After such a leader is
// replaced, it can do harm only through delayed appends, and only to nodes that have not reached a later term.
func (t *Tracker) explainByLeader(v check.Violation) Fault {
	for _, wrong := range t.wrongLeaders {
		lagsBehind := func(id core.NodeID) bool { return t.nodes[id].term <= wrong.term }
		replaced := wrong.replacedAt != 0 && v.Event > wrong.replacedAt
		byLateEntries := v.Property == check.LogMatching && slices.ContainsFunc(v.Nodes, lagsBehind)
		if v.Event >= wrong.wonAt && (!replaced || byLateEntries) {
			return wrong.fault
		}
	}
	return ""
}

// explainLeaderPanic returns the bug through which a node has won its current term, or "". Such a leader may panic
// because it receives responses about entries that it doesn't have.
func (t *Tracker) explainLeaderPanic(id core.NodeID) Fault {
	for _, wrong := range t.wrongLeaders {
		if wrong.node == id && wrong.term == t.nodes[id].term && wrong.replacedAt == 0 {
			return wrong.fault
		}
	}
	return ""
}
