package view

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/logged"
)

// This file has the decisions in which a node compares a message with its own state. The checks are in the same order
// as in raft.Step.

// decideRequest returns the decision about a request (see isRequest), or about any message from an earlier term.
func decideRequest(n nodeStep, m *Message) (*Decision, Verdict) {
	if m == nil {
		return nil, NotReached
	}
	isStale := m.Term != 0 && m.Term < n.was.Term
	isSecondLeader := m.isLeaderMessage() && n.was.hasRole(core.Leader) && m.Term == n.was.Term
	if !isStale && !m.isRequest() || isSecondLeader {
		return nil, NotReached
	}
	d := newDecisionAbout(m, DecideStale)
	d.Routine, d.Ignored = isStale, logged.Contains(n.effects, logged.EarlierTerm, m.Type)
	switch {
	case m.is(raftpb.MsgVote), m.is(raftpb.MsgPreVote):
		return decideVote(n, d)
	case m.is(raftpb.MsgApp):
		return decideAppend(n, d)
	case m.is(raftpb.MsgSnap):
		return decideInstall(n, d)
	}
	checks := checklist{termCheck(n.was, m)}
	d.Checks, d.Outcome = checks, passedIf(n.now.Term <= m.Term, Failed)
	expected := checks.evaluate()
	if m.is(raftpb.MsgHeartbeat) {
		d.Kind, d.Routine = DecideHeartbeat, m.Term <= n.was.Term
		d.addFollowerCommit(n, m.Commit-m.commitExcess)
	}
	return d, expected
}

func newDecisionAbout(m *Message, kind DecisionKind) *Decision {
	return &Decision{Kind: kind, Message: m, Peer: m.From, Term: m.Term}
}

// decideNewTerm returns the decision about a message from a later term that is not a request. It excludes a granted
// pre-vote, which carries a later term but doesn't make the receiver adopt it, and MsgTimeoutNow (see decideTakeOver).
func decideNewTerm(n nodeStep, m *Message) (*Decision, Verdict) {
	if m == nil || m.Term <= n.was.Term {
		return nil, NotReached
	}
	isGrantedPreVote := m.is(raftpb.MsgPreVoteResp) && !m.Reject
	if isGrantedPreVote || m.is(raftpb.MsgTimeoutNow) {
		return nil, NotReached
	}
	d, checks := newDecisionAbout(m, DecideNewTerm), checklist{termCheck(n.was, m)}
	d.Checks, d.Outcome = checks, passedIf(n.now.Term == m.Term, Failed)
	return d, checks.evaluate()
}

func termCheck(n *Node, m *Message) Check {
	return Check{
		Kind:    CheckTerm,
		Verdict: passedIf(m.Term >= n.Term, Failed),
		Left:    core.LogID{Term: m.Term},
		Right:   core.LogID{Term: n.Term},
	}
}

func decideVote(n nodeStep, d *Decision) (*Decision, Verdict) {
	checks := voteChecks(n.was, d.Message)
	expected := checks.evaluate()
	d.Kind, d.Checks, d.Outcome = DecideVote, checks, passedIf(n.grantedVote(d.Message), Failed)
	if d.Message.is(raftpb.MsgPreVote) {
		d.Kind = DecidePreVote
	}
	d.Ignored = d.Ignored || logged.Contains(n.effects, logged.InLease)
	d.UnknownCandidate = n.was.isUnknownCandidate(d.Peer)

	// Pick a more informative decider, if there is one: the leadership transfer that overrode the lease, or the
	// comparison of last terms, if that favours the candidate but the voter lacks core.RuleLastTermFirst.
	lastTerm := checks.find(CheckLastTerm)
	wouldWinByTerm := lastTerm.RuleOff && lastTerm.Left.Term > lastTerm.Right.Term
	switch {
	case expected == Passed:
		checks.markDeciderKind(CheckHandOver)
	case wouldWinByTerm && checks.find(CheckLength).Decides:
		checks.markDeciderKind(CheckLastTerm)
	}
	return d, expected
}

// voteChecks returns the checks of a vote or a pre-vote.
func voteChecks(was *Node, m *Message) checklist {
	checks := checklist{termCheck(was, m)}
	checksLease := m.Term > was.Term && was.checkQuorum && was.Leader != 0
	switch {
	case checksLease && was.inLease && m.forTransfer:
		checks = append(checks, Check{Kind: CheckHandOver, Verdict: Passed, Holder: was.Leader})
	case checksLease:
		checks = append(checks, Check{Kind: CheckLease, Verdict: passedIf(!was.inLease, Failed), Holder: was.Leader})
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
	return append(checks, free, lastTerm, length)
}

func decideAppend(n nodeStep, d *Decision) (*Decision, Verdict) {
	m := d.Message
	checks, known := appendChecks(n.was, m)
	if !known {
		return nil, NotReached
	}
	expected := checks.evaluate()
	isOld := m.Term < n.was.Term || m.Index < n.was.Commit
	if checks.find(CheckConflict).Decides {
		expected = Passed // On a conflict, the node deletes its own entries and accepts the request.
	}
	d.Kind, d.Checks = DecideAppend, checks
	d.Outcome = passedIf(!isOld && !n.rejectedAppend(), Failed)
	d.Appended, d.Deleted = len(addedEntries(&n.was.Log, &n.now.Log)), countDeleted(&n.was.Log, &n.now.Log)
	isEmpty := m.Entries == 0 && m.Term == n.was.Term
	d.Routine = isOld || isEmpty && d.Outcome == Passed
	switch {
	case d.Deleted > 0:
		// A node that lacks core.RuleConflictOnlyCut also deletes entries when nothing conflicts.
		checks.markDeciderKind(CheckConflict)
	case d.Appended > 0 && !checks.find(CheckPrevious).RuleOff:
		checks.markDeciderKind(CheckPrevious)
	}
	d.addFollowerCommit(n, m.Index+core.Index(m.Entries))
	return d, expected
}

// addFollowerCommit adds the checks by which a follower learns its leader's commit index from an accepted message (Raft
// paper Figure 2, AppendEntries, rule 5). If the message changes nothing but the commit index, CheckLeaderCommit
// becomes the decider. matched is the index up to which the two logs are known to match.
func (d *Decision) addFollowerCommit(n nodeStep, matched core.Index) {
	m, own := d.Message, n.was.Commit
	if d.Outcome != Passed || m.Commit <= own {
		return
	}
	leaders := core.LogID{Index: m.Commit}
	d.Checks = append(d.Checks, Check{Kind: CheckLeaderCommit, Verdict: Passed, Left: leaders, Right: core.LogID{Index: own}})
	if n.now.Commit == own {
		return
	}
	d.Committed = n.now.Commit
	if d.Committed > matched && n.was.Lacks(core.RuleCommitWithinMatch) {
		ignored := Check{Kind: CheckMatched, Verdict: Failed, RuleOff: true, Left: leaders, Right: core.LogID{Index: matched}}
		d.Checks, d.Routine = append(d.Checks, ignored), false
	}
	keepsLog := d.Appended == 0 && d.Deleted == 0
	if keepsLog && m.Term == n.was.Term {
		checklist(d.Checks).markDeciderKind(CheckLeaderCommit)
	}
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
		if n.raftLogEnd.Index > 0 || isCompacted {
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

// decideInstall completes the decision whether to install a snapshot. Its checks mirror raft.restore.
func decideInstall(n nodeStep, d *Decision) (*Decision, Verdict) {
	m, was := d.Message, n.was
	end := core.LogID{Term: m.snapshotTerm, Index: m.Index}
	own := core.LogID{Index: m.Index}
	if m.Index <= was.lastEntry().Index {
		own.Term = was.Log.termAt(m.Index)
		if was.raftLogEnd.Index > 0 && m.Index > was.Commit { // The frame doesn't show the entries after an unsaved snapshot.
			return nil, NotReached
		}
	}
	checks := checklist{
		termCheck(was, m),
		{Kind: CheckUncommitted, Verdict: passedIf(m.Index > was.Commit, Failed), Left: end, Right: core.LogID{Index: was.Commit}},
		{Kind: CheckInSnapshot, Verdict: passedIf(m.toMember, Failed)},
		{Kind: CheckSnapshotEnd, Verdict: passedIf(own != end, Failed), Left: end, Right: own},
	}
	d.Kind, d.Checks, d.Index = DecideInstallSnapshot, checks, m.Index
	d.Outcome = passedIf(logged.Contains(n.effects, "] restored snapshot ["), Failed)
	if d.Outcome == Failed && n.now.Commit > was.Commit {
		d.Committed = n.now.Commit
	}
	return d, checks.evaluate()
}
