package view

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// This file has the decisions in which a node compares a message with its own state, in the order of raft.Step.

func decideRequest(n nodeStep, m *Message) (*Decision, Verdict) {
	isSecondLeader := m.isLeaderMessage() && n.was.hasRole(core.Leader) && m.Term == n.was.Term
	if isSecondLeader || n.effects.First(core.KindTimerFired) != nil {
		return nil, NotReached
	}
	d := &Decision{Node: n.id, Message: m, Peer: m.From, Term: m.Term, Routine: m.Term < n.was.Term}
	checks := checklist{termCheck(n.was, m)}
	heeded := passedIf(n.now.Term <= m.Term, Failed)
	switch {
	case m.is(raftpb.MsgVote), m.is(raftpb.MsgPreVote):
		d.Kind, d.Outcome, checks = DecideVote, passedIf(n.grantedVote(m), Failed), voteChecks(n, m)
		if m.is(raftpb.MsgPreVote) {
			d.Kind = DecidePreVote
		}
	case m.is(raftpb.MsgApp):
		return decideAppend(n, d)
	case m.is(raftpb.MsgSnap):
		return decideInstall(n, d)
	case m.is(raftpb.MsgHeartbeat):
		d.Kind, d.Outcome, d.Routine = DecideHeartbeat, heeded, m.Term <= n.was.Term
	default:
		d.Kind, d.Outcome = DecideStale, heeded
	}
	d.Checks = checks
	return d, checks.settle()
}

func termCheck(n *Node, m *Message) Check {
	return Check{
		Kind:    CheckTerm,
		Verdict: passedIf(m.Term >= n.Term, Failed),
		Left:    core.LogID{Term: m.Term},
		Right:   core.LogID{Term: n.Term},
	}
}

// voteChecks returns the checks of a vote or a pre-vote. Only the library knows whether a lease has expired.
func voteChecks(n nodeStep, m *Message) checklist {
	was := n.was
	var checks checklist
	if n.raftLogged("lease is not expired") {
		checks = append(checks, Check{Kind: CheckLease, Verdict: Failed, Holder: was.Leader})
	}

	free := Check{Kind: CheckVoteFree, Verdict: Passed, Left: core.LogID{Term: m.Term}}
	if m.Term == was.Term && was.Vote != 0 {
		free.Holder, free.Verdict = was.Vote, passedIf(was.Vote == m.From, Failed)
	} else if m.Term == was.Term && was.Leader != 0 {
		free.Kind, free.Holder, free.Verdict = CheckNoLeader, was.Leader, Failed
	}
	free.RuleOff = was.Lacks(core.RuleOneVote)

	theirs, own := core.LogID{Term: m.LogTerm, Index: m.Index}, was.lastEntry()
	lastTerm := Check{Kind: CheckLastTerm, Verdict: passedIf(theirs.Term >= own.Term, Failed), Left: theirs, Right: own}
	length := Check{Kind: CheckLength, Verdict: passedIf(theirs.Index >= own.Index, Failed), Left: theirs, Right: own}
	length.RuleOff = was.Lacks(core.RuleVoteLogCheck)
	lastTerm.RuleOff = length.RuleOff || was.Lacks(core.RuleLastTermFirst)
	if theirs.Term != own.Term && lastTerm.RuleOff == length.RuleOff {
		length.Verdict = NotReached
	}
	return append(checks, termCheck(was, m), free, lastTerm, length)
}

func decideAppend(n nodeStep, d *Decision) (*Decision, Verdict) {
	m := d.Message
	checks, known := appendChecks(n.was, m)
	if !known {
		return nil, NotReached
	}
	expected := checks.settle()
	isOld := m.Term < n.was.Term || m.Index < n.was.Commit
	if checks.find(CheckConflict).Decides {
		expected = Passed // A conflict costs the node's own entries, not those of the request.
	}
	d.Kind, d.Checks = DecideAppend, checks
	d.Outcome = passedIf(!isOld && !n.rejectedAppend(), Failed)
	d.Appended, d.Deleted = len(addedEntries(&n.was.Log, &n.now.Log)), countDeleted(&n.was.Log, &n.now.Log)
	d.Routine = isOld || m.Entries == 0 && d.Outcome == Passed
	return d, expected
}

// appendChecks returns the checks of an append request. known is false if they concern entries that the frame doesn't show,
// because the node has accepted a snapshot that is not on disk yet.
func appendChecks(n *Node, m *Message) (checks checklist, known bool) {
	checks = checklist{termCheck(n, m)}
	theirs, last := core.LogID{Term: m.LogTerm, Index: m.Index}, n.lastEntry()
	if m.Term >= n.Term && m.Index < n.Commit {
		committed := Check{Kind: CheckUncommitted, Verdict: Failed, Left: theirs, Right: core.LogID{Index: n.Commit}}
		return append(checks, committed), true
	}

	previous := Check{Kind: CheckPrevious, Verdict: Failed, Left: theirs, Right: core.LogID{Index: last.Index}}
	if m.Index <= last.Index {
		previous.Right = core.LogID{Term: n.Log.termAt(m.Index), Index: m.Index}
		previous.Verdict = passedIf(previous.Right == theirs, Failed)
		previous.RuleOff = n.Lacks(core.RuleConsistencyCheck)
		isCompacted := m.Index < n.Log.Compacted.Index
		if n.snapshotEnd.Index > 0 || isCompacted {
			return checks, m.Term < n.Term
		}
	}
	checks = append(checks, previous)
	if m.Entries == 0 {
		return checks, true
	}

	conflict := Check{Kind: CheckConflict, Verdict: Passed}
	for i, term := range *m.entryTerms {
		index := m.Index + core.Index(i+1)
		if own, has := n.Log.At(index); has && own.ID.Term != term {
			conflict.Verdict, conflict.Left, conflict.Right = Failed, core.LogID{Term: term, Index: index}, own.ID
			break
		}
	}
	conflict.RuleOff = conflict.Verdict == Passed && n.Lacks(core.RuleConflictOnlyCut)
	return append(checks, conflict), true
}

// decideInstall leaves out the rare snapshots that are new, but that the log already holds or whose configuration lacks the node.
func decideInstall(n nodeStep, d *Decision) (*Decision, Verdict) {
	m := d.Message
	isNew, installs := m.Index > n.was.Commit, n.raftLogged("] restored snapshot [")
	if isNew && !installs && m.Term >= n.was.Term {
		return nil, NotReached
	}
	checks := checklist{termCheck(n.was, m), {
		Kind:    CheckUncommitted,
		Verdict: passedIf(isNew, Failed),
		Left:    core.LogID{Index: m.Index},
		Right:   core.LogID{Index: n.was.Commit},
	}}
	d.Kind, d.Checks, d.Index, d.Outcome = DecideInstallSnapshot, checks, m.Index, passedIf(installs, Failed)
	return d, checks.settle()
}
