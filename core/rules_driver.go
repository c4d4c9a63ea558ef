package core

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// This file switches off the rules of rules.go. The code that switches off one rule is called a switch. A switch first
// works out what the library will decide. If the decision would be different without the rule, the switch falsifies a
// message or a field of raft to get that decision, and emits RuleIgnored.
//
// These are the switches, by the rules' names in scripts:
//
//   - one-vote clears the node's vote and leader during Step.
//   - vote-log-check replaces the last index and term in a vote request with the voter's own. last-term-first replaces
//     only the term.
//   - own-term-commit raises the leader's commit index to the last entry that a majority has.
//   - consistency-check replaces the LogTerm of a MsgApp with the term that the follower has at that index.
//   - conflict-only-cut truncates the follower's log after the last entry of a MsgApp, before Step.
//   - commit-within-match puts the leader's full commit index into heartbeats, instead of capping it at the follower's
//     match index. The follower caps it at its own last index.
//   - read-majority sets the leader's read option to lease-based.
//   - read-after-commit sets the leader's term to that of its last committed entry during Step, so that raft believes
//     that it has committed an entry in its term.
//   - one-change clears raft's pendingConfIndex during Step.
//   - majority-vote records the missing votes as granted.
//
// The library's log lines show the falsified values. A switch differs from a library that really lacks the rule in
// these ways:
//
//   - own-term-commit: The leader sends no message for such a commit. Followers learn of it from its next MsgApp or
//     heartbeat. Also, a script needs max-size-per-msg=0 to show the bug. Otherwise an entry of an old term travels in
//     the same message as the new leader's first entry.
//   - consistency-check: A follower still rejects a MsgApp that would leave a gap in its log.
//   - conflict-only-cut: A MsgApp truncates nothing if it is empty, or starts below the follower's commit index. To
//     truncate the log on disk too, the follower rewrites the last entry that it keeps.
//   - commit-within-match: The leader and the follower must both lack the rule. The heartbeat's otherwise unused
//     RejectHint says by how much the commit index was raised, so that a follower that has the rule can undo that. The
//     leader's raft doesn't know that the higher index was sent, so it sends some needless empty MsgApps. A MsgApp
//     still commits no further than its own last entry.
//   - read-majority: It changes nothing with read-only=lease-based.
//   - one-change: A leader in a joint configuration still accepts no change except leaving it.
//     disable-conf-change-validation=true removes that check as well.
//   - majority-vote: A candidate still gives up when a majority has refused. It needs at least one vote, so among three
//     nodes its own is enough. Commits and reads still need a majority.

// lacks reports whether a rule is switched off on this node.
func (n *Node) lacks(r Rule) bool { return n.config.Options.Without.Has(r) }

// stepRaft passes a message to raft, through the switches of the rules that the node lacks.
func (n *Node) stepRaft(m *raftpb.Message) error {
	if n.config.Options.Without == 0 && commitExcess(m) == 0 {
		return n.rn.Step(m)
	}
	leads := n.state.Role == Leader
	termAccepted := Term(m.GetTerm()) > n.state.Term || Term(m.GetTerm()) == n.state.Term && !leads // for MsgApp and MsgHeartbeat
	switch kind := m.GetType(); {
	case kind == raftpb.MsgVote, kind == raftpb.MsgPreVote:
		return n.stepVoteRequest(m)
	case kind == raftpb.MsgReadIndex && leads:
		return n.stepRead(m)
	case kind == raftpb.MsgProp && leads:
		return n.stepProposal(m)
	case kind == raftpb.MsgApp && termAccepted:
		m = n.prepareAppend(m)
	case kind == raftpb.MsgHeartbeat && termAccepted:
		m = n.prepareHeartbeat(m)
	}
	return n.rn.Step(m)
}

// stepVoteRequest passes a MsgVote or MsgPreVote to raft. It switches off RuleOneVote by clearing the node's vote and
// leader during Step. It switches off RuleVoteLogCheck and RuleLastTermFirst by copying the term of the node's own last
// entry into the request, and for RuleVoteLogCheck its index too.
func (n *Node) stepVoteRequest(m *raftpb.Message) error {
	s, last := n.state, n.internals.LastIndex()
	lastTerm := n.internals.Term(last)
	undecided := s.Vote == 0 && s.Leader == 0
	canVote := Term(m.GetTerm()) > s.Term || s.Vote == NodeID(m.GetFrom()) || undecided
	if Term(m.GetTerm()) < s.Term || !canVote && !n.lacks(RuleOneVote) {
		return n.rn.Step(m)
	}
	upToDate := m.GetLogTerm() > lastTerm || m.GetLogTerm() == lastTerm && m.GetIndex() >= last
	logRule, index, grants := RuleVoteLogCheck, m.GetIndex(), upToDate
	switch {
	case n.lacks(RuleVoteLogCheck):
		index, grants = last, true
	case n.lacks(RuleLastTermFirst):
		logRule, grants = RuleLastTermFirst, index >= last
	}
	if grants != upToDate {
		m = cloneMessage(m)
		m.Index, m.LogTerm = &index, &lastTerm
	}
	secondVote := grants && !canVote
	if secondVote {
		n.internals.SetVote(raft.None, raft.None)
	}
	unsentBefore := n.internals.UnsentMessages()
	err := n.rn.Step(m)
	if secondVote {
		if m.GetType() == raftpb.MsgVote {
			s.Vote = NodeID(m.GetFrom())
		}
		n.internals.SetVote(uint64(s.Vote), uint64(s.Leader))
		n.emit(RuleIgnored{Node: n.id, Rule: RuleOneVote})
	}
	if grants != upToDate && n.internals.UnsentMessages() > unsentBefore { // with CheckQuorum, raft may not answer at all
		n.emit(RuleIgnored{Node: n.id, Rule: logRule})
	}
	return err
}

// prepareAppend returns the MsgApp to pass to raft in place of m. It switches off RuleConsistencyCheck by setting
// LogTerm to the term of the node's own entry, and RuleConflictOnlyCut by truncating the log before raft sees the
// message.
func (n *Node) prepareAppend(m *raftpb.Message) *raftpb.Message {
	previous, last := m.GetIndex(), n.internals.LastIndex()
	if Index(previous) < n.state.Commit || previous > last {
		return m
	}
	if own := n.internals.Term(previous); own != m.GetLogTerm() {
		if !n.lacks(RuleConsistencyCheck) {
			return m
		}
		n.emit(RuleIgnored{Node: n.id, Rule: RuleConsistencyCheck, Index: Index(previous)})
		m = cloneMessage(m)
		m.LogTerm = &own
	}
	if n.lacks(RuleConflictOnlyCut) && len(m.Entries) > 0 {
		conflicts := slices.ContainsFunc(m.Entries, func(e *raftpb.Entry) bool {
			return n.internals.Term(e.GetIndex()) != e.GetTerm()
		})
		end := m.Entries[len(m.Entries)-1]
		if !conflicts && end.GetIndex() < last {
			n.emit(RuleIgnored{Node: n.id, Rule: RuleConflictOnlyCut, Index: Index(end.GetIndex())})
			n.internals.TruncateAfter(end)
		}
	}
	return m
}

// prepareOutgoing returns the message to send in place of m. If the node lacks RuleCommitWithinMatch, it raises the
// commit index in a heartbeat to the leader's own. It stores the increase in RejectHint, which raft does not use in a
// heartbeat.
func (n *Node) prepareOutgoing(m *raftpb.Message) *raftpb.Message {
	if !n.lacks(RuleCommitWithinMatch) || m.GetType() != raftpb.MsgHeartbeat {
		return m
	}
	if commit := uint64(n.state.Commit); Term(m.GetTerm()) == n.state.Term && commit > m.GetCommit() {
		m = cloneMessage(m)
		m.Commit, m.RejectHint = &commit, new(commit-m.GetCommit())
	}
	return m
}

// commitExcess returns by how much prepareOutgoing has raised the commit index in a heartbeat; 0 for any other message.
func commitExcess(m *raftpb.Message) uint64 {
	if m.GetType() != raftpb.MsgHeartbeat {
		return 0
	}
	return m.GetRejectHint()
}

// prepareHeartbeat returns the heartbeat to pass to raft in place of m. If the leader raised the commit index, a
// follower that lacks RuleCommitWithinMatch accepts it, up to the end of its log. Any other follower undoes the
// increase.
func (n *Node) prepareHeartbeat(m *raftpb.Message) *raftpb.Message {
	if commitExcess(m) == 0 {
		return m
	}
	commit := m.GetCommit() - commitExcess(m)
	raised := min(m.GetCommit(), n.internals.LastIndex())
	if n.lacks(RuleCommitWithinMatch) && raised > max(commit, uint64(n.state.Commit)) {
		n.emit(RuleIgnored{Node: n.id, Rule: RuleCommitWithinMatch, Index: Index(raised)})
		commit = raised
	}
	m = cloneMessage(m)
	m.Commit = &commit
	return m
}

// skipsReadMajority reports whether the node lacks RuleReadMajority and that makes a difference. With lease-based
// reads, a leader does not ask a majority anyway.
func (n *Node) skipsReadMajority() bool {
	return n.lacks(RuleReadMajority) && !n.config.Options.LeaseReads
}

// stepRead passes a read to a leader. It switches off RuleReadAfterCommit by setting the leader's term to that of its
// last committed entry during Step.
func (n *Node) stepRead(m *raftpb.Message) error {
	committedTerm := n.internals.Term(uint64(n.state.Commit))
	beforeFirstCommit := Term(committedTerm) != n.state.Term
	if n.internals.Tracker().IsSingleton() || beforeFirstCommit && !n.lacks(RuleReadAfterCommit) {
		return n.rn.Step(m)
	}
	if beforeFirstCommit {
		n.emit(RuleIgnored{Node: n.id, Rule: RuleReadAfterCommit, Index: n.state.Commit})
		restore := n.internals.PretendTerm(committedTerm)
		defer restore()
	}
	if n.skipsReadMajority() {
		n.emit(RuleIgnored{Node: n.id, Rule: RuleReadMajority, Index: n.state.Commit})
	}
	return n.rn.Step(m)
}

// stepProposal passes a proposal to a leader. It switches off RuleOneChange by hiding the pending change.
func (n *Node) stepProposal(m *raftpb.Message) error {
	pending := n.internals.PendingChange()
	if !n.lacks(RuleOneChange) || n.config.Options.DisableConfChangeValidation || pending <= n.internals.Applied() {
		return n.rn.Step(m)
	}
	n.internals.SetPendingChange(0)
	err := n.rn.Step(m)
	started := n.internals.PendingChange()
	if started == 0 || err != nil {
		n.internals.SetPendingChange(pending)
		return err
	}
	n.emit(RuleIgnored{Node: n.id, Rule: RuleOneChange, Index: Index(started)})
	return nil
}

// ignoreRulesAfterInput runs the switches that aren't tied to a particular message: those of RuleMajorityVote,
// RuleOwnTermCommit and RuleReadMajority. It runs after every input.
func (n *Node) ignoreRulesAfterInput() {
	defer func() {
		if r := recover(); r != nil {
			n.handlePanic(r)
		}
	}()
	if n.lacks(RuleMajorityVote) {
		n.winWithMinority()
	}
	role, term, _, _, commit := n.internals.Status()
	leads := role == raft.StateLeader
	if leads && n.lacks(RuleOwnTermCommit) {
		replicated := n.internals.Tracker().Committed()
		committable := replicated > commit && replicated <= n.internals.LastIndex()
		if committable && n.internals.Term(replicated) != term {
			n.emit(RuleIgnored{Node: n.id, Rule: RuleOwnTermCommit, Index: Index(replicated)})
			n.internals.SetCommit(replicated)
		}
	}
	if n.skipsReadMajority() {
		n.internals.SetLeaseReads(leads) // only on a leader: a follower with lease-based reads ignores ForgetLeader
		held := n.internals.HeldReads()
		if leads && held < n.heldReads { // raft has served the reads that waited for its first commit
			n.emit(RuleIgnored{Node: n.id, Rule: RuleReadMajority, Index: Index(commit)})
		}
		n.heldReads = held
	}
}

// winWithMinority switches off RuleMajorityVote. If a candidate or pre-candidate is at most one vote short of a
// majority (of both voter sets, in a joint configuration), it records all votes as granted. It then steps the node's
// own vote again, so that raft recounts.
func (n *Node) winWithMinority() {
	role, term, _, _, _ := n.internals.Status()
	tracker, id, kind := n.internals.Tracker(), uint64(n.id), raftpb.MsgVoteResp
	if role == raft.StatePreCandidate {
		kind = raftpb.MsgPreVoteResp
	} else if role != raft.StateCandidate {
		return
	}
	votes, _, _ := tracker.TallyVotes()
	if votes == 0 || tracker.Progress[id] == nil {
		return
	}
	for _, voters := range tracker.Voters {
		granted := 0
		for voter := range voters {
			if tracker.Votes[voter] {
				granted++
			}
		}
		if granted < len(voters)/2 {
			return
		}
	}
	n.emit(RuleIgnored{Node: n.id, Rule: RuleMajorityVote, Votes: votes})
	n.internals.GrantAllVotes()
	_ = n.rn.Step(&raftpb.Message{Type: &kind, From: &id, To: &id, Term: &term}) // can't fail: the node is a member
}
