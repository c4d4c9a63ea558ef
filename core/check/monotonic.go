package check

import (
	"glassraft/core"
	"glassraft/core/say"
)

// This file checks Monotonic Commit and Monotonic Term: a node's commit index and term never decrease, and it never
// changes its vote within a term. The state in memory must obey this only while the node is up, because a crash may
// lose unsaved changes. The state on disk must obey it even across crashes: a disk that forgets a vote can lead to two
// leaders in one term.

// checkMonotonic compares the state in a node's memory before and after a change.
func (c *Checker) checkMonotonic(n *nodeModel, before, after *core.State) {
	switch {
	case after.Term < before.Term:
		c.reportViolation(MonotonicTerm, []core.NodeID{n.id}, "{node} goes back from term {before} to term {after}.", n.id, before.Term, after.Term)
	case after.Term == before.Term && before.Vote != 0 && after.Vote != before.Vote:
		c.reportVoteChange(n.id, VoteChangedInMemory,
			"{node} votes for {candidate} in term {term}, in which it voted for {other}.", n.id, after.Vote, after.Term, before.Vote)
	}
	if after.Commit < before.Commit {
		c.reportViolation(MonotonicCommit, []core.NodeID{n.id},
			"{node} goes back from commit index {before} to {after}.", n.id, before.Commit, after.Commit)
	}
}

// onHardStateSaved compares a hard state with the one that it replaces on disk. The old
// hard state comes from the checker's own model of the disk, not from the node.
func (c *Checker) onHardStateSaved(fx *core.HardStateSaved) {
	n := c.node(fx.Node)
	before, after := n.saved, fx.After
	n.saved = after
	switch {
	case after.Vote.Term < before.Vote.Term:
		c.reportViolation(MonotonicTerm, []core.NodeID{n.id},
			"{node} saves term {after} over term {before}.", n.id, after.Vote.Term, before.Vote.Term)
	case after.Vote.Term == before.Vote.Term && before.Vote.Node != 0 && after.Vote.Node != before.Vote.Node:
		c.reportVoteChange(n.id, VoteChangedOnDisk,
			"{node} saves a vote for {candidate} in term {term} over its vote for {other}.", n.id, after.Vote.Node, after.Vote.Term, before.Vote.Node)
	}
	if after.Commit < before.Commit {
		c.reportViolation(MonotonicCommit, []core.NodeID{n.id},
			"{node} saves commit index {after} over {before}.", n.id, after.Commit, before.Commit)
	}
}

// checkRestartState compares the state of a restarted node with the one that it saved.
func (c *Checker) checkRestartState(n *nodeModel, state core.State) {
	switch saved := n.saved.Vote; {
	case state.Term < saved.Term:
		c.reportViolation(MonotonicTerm, []core.NodeID{n.id},
			"{node} restarts in term {term}, though it saved term {saved}.", n.id, state.Term, saved.Term)
	case state.Term == saved.Term && saved.Node != 0 && state.Vote != saved.Node:
		c.reportVoteChange(n.id, VoteChangedOnDisk,
			"{node} restarts with a vote for {candidate} in term {term}, though it saved one for {other}.", n.id, state.Vote, state.Term, saved.Node)
	}
	if state.Commit < n.saved.Commit {
		c.reportViolation(MonotonicCommit, []core.NodeID{n.id},
			"{node} restarts with commit index {index}, though it saved {saved}.", n.id, state.Commit, n.saved.Commit)
	}
}

// reportVoteChange reports that a node's vote has changed within a term.
func (c *Checker) reportVoteChange(id core.NodeID, where VoteChange, reason say.Text, values ...any) {
	next := len(c.violations)
	c.reportViolation(MonotonicTerm, []core.NodeID{id}, reason, values...)
	if next < len(c.violations) { // The list may be full.
		c.violations[next].Vote = where
	}
}
