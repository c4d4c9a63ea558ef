package knownfault

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/inspect"
)

// Two known faults let a node win an election that it should have lost: TornChanges and VoteForLostLog.

// wrongLeader is a node that owes its victory to a known fault.
type wrongLeader struct {
	fault Fault
	node  core.NodeID
	term  core.Term
	wonAt int // the event of its victory
	// replacedAt is the event in which the cluster got over this leader, or 0: the leader of a later term has
	// committed an entry of its own, and no node still leads this term or an earlier one.
	replacedAt int
}

// tornChanges are two membership changes in a row. A node knew the first to be committed, until a torn write kept
// the second and lost the commit index. If that node leads, its followers get both without that commit, too.
type tornChanges struct{ forgotten, kept core.LogID }

// campaign is a node's attempt to win a term.
type campaign struct {
	term      core.Term
	last      core.LogID // the end of the log that the node asked for votes with
	won       bool
	forgotten bool // the node crashed before the term was on disk
}

// onVoteRequest records a campaign that asks for votes before its term is on disk, as the library does with
// asynchronous writes.
func (t *Tracker) onVoteRequest(n *core.Node, m *raftpb.Message) {
	last := core.LogID{Term: core.Term(m.GetLogTerm()), Index: core.Index(m.GetIndex())}
	c := campaign{term: core.Term(m.GetTerm()), last: last}
	node := &t.nodes[n.ID()]
	isEarly := c.term > n.Saved().Vote.Term && n.Options().AsyncStorageWrites
	if isEarly && isSound(n) && !slices.Contains(node.campaigns, c) {
		node.campaigns = append(slices.Clip(node.campaigns), c)
	}
}

// onNodeDown marks the campaigns of which a crash has left no trace on the disk, and forgets the others.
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

// onWin checks whether a node owes its victory to a known fault.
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

// noteReplacedLeaders records which wrong leaders the cluster has got over.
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

// explainByLeader returns the fault of the wrong leader that can have caused a violation, or "". Once it is
// replaced, all that is left of it are late messages with entries, which a node in a later term refuses.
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

// explainLeaderPanic returns the fault through which a node has won its current term, or "". Such a leader can get
// answers about entries that it doesn't have.
func (t *Tracker) explainLeaderPanic(id core.NodeID) Fault {
	for _, wrong := range t.wrongLeaders {
		if wrong.node == id && wrong.term == t.nodes[id].term && wrong.replacedAt == 0 {
			return wrong.fault
		}
	}
	return ""
}
