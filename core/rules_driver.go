package core

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// This file switches off the rules of rules.go. Each switch works out what the library would decide. Only if it would decide
// otherwise without the rule does the switch change a message or a field of raft, and emit RuleIgnored.
//
// These are the switches, by their names in a script:
//
//   - one-vote hides the node's vote and leader during Step.
//   - vote-log-check puts the voter's last index and term into the request, and last-term-first only its last term.
//   - own-term-commit raises the leader's commit index to what a majority has.
//   - consistency-check puts the follower's own term for the previous entry into the request.
//   - conflict-only-cut cuts the log after the request's last entry, before Step.
//   - commit-within-match sends the leader's whole commit index, which the follower limits to its last entry.
//   - read-majority sets the leader's read option to lease-based.
//   - read-after-commit shows the leader the term of its last committed entry as its own.
//   - one-change hides the pending change during Step.
//   - majority-vote fills in the missing votes.
//
// The library's log lines show those values. A switch differs from a library without the rule in these ways:
//
//   - own-term-commit: The leader doesn't announce such a commit. Followers hear of it with its next append request or heartbeat.
//     An old entry only reaches a follower without the leader's new one if messages are small, so a script needs
//     max-size-per-msg=0.
//   - consistency-check: A follower still refuses a request that would leave a gap in its log.
//   - conflict-only-cut: An empty request cuts nothing, nor does one that starts below the follower's commit index. The follower
//     writes the last entry that it keeps again, which cuts the log on its disk.
//   - commit-within-match: Leader and follower must both lack the rule. The heartbeat's unused RejectHint says by how much its
//     commit index is too high, so that a follower with the rule takes the right one. The leader doesn't know what it has
//     announced, so it sends some needless empty append requests. An append request still commits no further than its own last
//     entry.
//   - read-majority: It changes nothing with read-only=lease-based.
//   - one-change: A leader in a joint configuration still accepts no change except leaving it.
//     disable-conf-change-validation=true removes that check as well.
//   - majority-vote: A candidate still gives up when a majority has refused. It needs at least one vote, so among three nodes its
//     own is enough. Commits and reads still need a majority.

// lacks reports whether a rule is switched off on this node.
func (n *Node) lacks(r Rule) bool { return n.config.Options.Without.Has(r) }

// stepRaft passes a message to raft, which decides about it without the rules that are switched off.
func (n *Node) stepRaft(m *raftpb.Message) error {
	if n.config.Options.Without == 0 && commitExcess(m) == 0 {
		return n.rn.Step(m)
	}
	leads := n.state.Role == Leader
	termAccepted := Term(m.GetTerm()) > n.state.Term || Term(m.GetTerm()) == n.state.Term && !leads // if m is from a leader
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

// stepVoteRequest switches off RuleOneVote by hiding the node's vote and leader. It switches off RuleVoteLogCheck and
// RuleLastTermFirst by putting values of the node's own last entry into the request.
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

// prepareAppend returns the append request that raft gets. It switches off RuleConsistencyCheck by putting the term of the
// node's own entry into the request, and RuleConflictOnlyCut by cutting the log before raft sees the request.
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
			n.internals.CutAfter(end)
		}
	}
	return m
}

// prepareOutgoing returns the message that goes to the network. Without RuleCommitWithinMatch, a heartbeat carries the leader's whole
// commit index. Its RejectHint, which raft does not use in a heartbeat, says by how much that exceeds what the rule allows.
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

// commitExcess returns by how much outgoing has raised the commit index in a heartbeat; 0 for any other message.
func commitExcess(m *raftpb.Message) uint64 {
	if m.GetType() != raftpb.MsgHeartbeat {
		return 0
	}
	return m.GetRejectHint()
}

// prepareHeartbeat returns the heartbeat that raft gets. A follower without RuleCommitWithinMatch takes a raised commit index,
// up to the end of its log. Any other follower takes only what the rule allows.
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

// skipsReadMajority reports whether the node lacks RuleReadMajority. With lease-based reads, it would not ask a majority anyway.
func (n *Node) skipsReadMajority() bool {
	return n.lacks(RuleReadMajority) && !n.config.Options.LeaseReads
}

// stepRead passes a read to a leader. It switches off RuleReadAfterCommit by showing the leader the term of its last committed
// entry as its own.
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

// ignoreRulesAfterInput switches off the rules whose decisions depend on no single message. It runs after every input.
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
		n.internals.SetLeaseReads(leads) // a follower with lease-based reads would refuse ForgetLeader
		held := n.internals.HeldReads()
		if leads && held < n.heldReads {
			n.emit(RuleIgnored{Node: n.id, Rule: RuleReadMajority, Index: Index(commit)})
		}
		n.heldReads = held
	}
}

// winWithMinority switches off RuleMajorityVote. If a candidate or pre-candidate is at most one vote short in each list of
// voters, it fills in the other votes, and repeats the node's own vote to make raft count again.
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
	_ = n.rn.Step(&raftpb.Message{Type: &kind, From: &id, To: &id, Term: &term}) // raft refuses no response from a member
}
