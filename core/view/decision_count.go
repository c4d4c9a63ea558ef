package view

import (
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
	"glassraft/core/internal/logged"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// This file has the decisions of candidates and leaders. Most of them count votes or acknowledgements.

// tallies returns a check for each list of voters. Its verdict is Passed if counted includes a majority of that list,
// and NotYet otherwise.
func (m Membership) tallies(kind CheckKind, counted nodeset.Set) (checks checklist) {
	for i, voters := range [][]core.NodeID{m.Voters, m.Outgoing} {
		if len(voters) > 0 {
			t := &Tally{Voters: voters, Needed: membership.Majority(len(voters)), Joint: len(m.Outgoing) > 0, Outgoing: i == 1}
			t.Counted = (counted & nodeset.Of(voters...)).IDs()
			checks = append(checks, Check{Kind: kind, Verdict: passedIf(len(t.Counted) >= t.Needed, NotYet), Tally: t})
		}
	}
	return checks
}

// decideElection returns a decision if a candidate or a pre-candidate counts a new vote or refusal in this event.
func decideElection(n nodeStep, m *Message) (*Decision, Verdict) {
	was, now := n.was, n.now
	if was.Campaign == nil || len(was.Membership.Voters) == 0 || !was.Membership.hasSameVoters(now.Membership) {
		return nil, NotReached
	}
	pre := was.hasRole(core.PreCandidate)
	hasWon := now.hasRole(core.Leader) || pre && now.hasRole(core.Candidate)
	granted, refused := nodeset.Of(was.Campaign.Granted...), nodeset.Of(was.Campaign.Refused...)
	answered := granted | refused
	switch {
	case m == nil: // The node's own vote counts once it is on disk.
		hasOwnVote := hasWon || now.Campaign != nil && slices.Contains(now.Campaign.Granted, n.id)
		if !hasOwnVote || granted.Has(n.id) {
			return nil, NotReached
		}
		granted = granted.With(n.id)
	case !m.isBallotFor(was) || answered.Has(m.From):
		return nil, NotReached
	case m.Reject:
		refused = refused.With(m.From)
	default:
		granted = granted.With(m.From)
	}

	d := was.countVotes(granted, refused)
	d.Outcome = passedIf(hasWon, NotYet)
	if now.hasRole(core.Follower) {
		d.Outcome = Failed
	}
	return d, checklist(d.Checks).evaluateTallies((granted | refused) &^ answered)
}

// countVotes tallies the votes of a candidate or a pre-candidate. The caller sets the decision's Outcome.
func (n *Node) countVotes(granted, refused nodeset.Set) *Decision {
	checks := n.Membership.tallies(CheckVotes, granted)
	for i := range checks {
		t := checks[i].Tally
		t.Refused = (refused & nodeset.Of(t.Voters...)).IDs()
		isLost := len(t.Voters)-len(t.Refused) < t.Needed
		if n.Lacks(core.RuleMajorityVote) {
			t.Needed, t.Lowered = max(t.Needed-1, min(len(t.Counted), 1)), true
			checks[i].Verdict = passedIf(len(t.Counted) >= t.Needed && granted != 0, NotYet)
		}
		if isLost {
			checks[i].Verdict = Failed
		}
	}
	if n.hasRole(core.PreCandidate) {
		return &Decision{Kind: DecidePreElection, Checks: checks, Term: n.Term + 1}
	}
	return &Decision{Kind: DecideElection, Checks: checks, Term: n.Term}
}

// isBallotFor reports whether the message is a vote or a refusal for n's current campaign.
func (m *Message) isBallotFor(n *Node) bool {
	if n.hasRole(core.PreCandidate) {
		return m.is(raftpb.MsgPreVoteResp) && (m.Term == n.Term || !m.Reject)
	}
	return m.is(raftpb.MsgVoteResp) && m.Term == n.Term
}

// keepsLeading reports whether the node leads the same term before and after the event.
func (n nodeStep) keepsLeading() bool {
	return n.was.hasRole(core.Leader) && n.now.hasRole(core.Leader) && n.was.Term == n.now.Term
}

// decideCommit returns a leader's decision whether to commit an index: the index that has just reached a majority or,
// if there is none, the index that was just acknowledged.
func decideCommit(n nodeStep, _ *Message) (*Decision, Verdict) {
	was, now := n.was, n.now
	if !n.keepsLeading() || !now.isVoter(n.id) && !was.Membership.hasSameVoters(now.Membership) {
		return nil, NotReached
	}
	var index core.Index
	for _, p := range now.Progress {
		if p.Match > was.progressOf(p.Node).Match {
			index = max(index, p.Match)
		}
	}
	quorumIndex := now.majorityIndex()
	if quorumIndex > now.Log.Last().Index { // A majority can only be ahead of its leader after a lost disk, or with a rule off.
		return nil, NotReached
	}
	if quorumIndex > max(was.majorityIndex(), was.Commit) {
		index = quorumIndex
	}
	entry, has := now.Log.At(index)
	if index <= was.Commit || !has {
		return nil, NotReached
	}

	holders := nodeset.Of(now.votersWithIndex(index)...)
	checks := commitChecks(now, entry.ID, holders)
	expected := checks.evaluateTallies(holders &^ nodeset.Of(was.votersWithIndex(index)...))
	d := &Decision{Kind: DecideCommit, Checks: checks, Index: index, Outcome: Passed}
	if now.Commit < index { // The frames can't tell NotYet from Failed, so take that from the checks.
		d.Outcome = NotYet
		if expected == Failed {
			d.Outcome = Failed
		}
	}
	return d, expected
}

func commitChecks(n *Node, entry core.LogID, holders nodeset.Set) checklist {
	checks := n.Membership.tallies(CheckCopies, holders)
	for i := range checks {
		checks[i].Left = entry
	}
	return append(checks, Check{
		Kind:    CheckOwnTerm,
		Verdict: passedIf(entry.Term == n.Term, Failed),
		RuleOff: n.Lacks(core.RuleOwnTermCommit),
		Left:    entry,
		Right:   core.LogID{Term: n.Term},
	})
}

// decideRead returns a leader's decision whether to serve a read: either a read that has just arrived or, after a
// heartbeat response, the oldest unconfirmed read.
func decideRead(n nodeStep, m *Message) (*Decision, Verdict) {
	was, now := n.was, n.now
	if !n.keepsLeading() {
		return nil, NotReached
	}
	var read pendingRead
	var isConfirmed bool
	var newVoters nodeset.Set
	switch {
	case n.isAskedToRead(), m != nil && m.is(raftpb.MsgReadIndex):
		read = pendingRead{index: was.Commit, forwarded: m != nil, confirmedBy: nodeset.Of(n.id)}
		isConfirmed = now.unconfirmedReads == was.unconfirmedReads && now.heldReads == was.heldReads
	case m != nil && m.is(raftpb.MsgHeartbeatResp) && m.LastRead > was.confirmedReads && was.unconfirmedReads > 0:
		read, isConfirmed = was.oldestRead, now.confirmedReads > was.confirmedReads
		newVoters = nodeset.Of(m.From) &^ read.confirmedBy
		read.confirmedBy |= newVoters
	default:
		return nil, NotReached
	}

	checks := readChecks(was, read)
	isServed := isConfirmed && (read.forwarded || now.Applied >= read.index)
	d := &Decision{Kind: DecideRead, Checks: checks, Index: read.index, Outcome: passedIf(isServed, NotYet)}
	expected := checks.evaluateTallies(newVoters)
	if expected == Passed {
		checks.markDecider(func(c Check) bool { return c.Kind == CheckReadLease || c.Kind == CheckSingleVoter })
	}
	return d, expected
}

// isAskedToRead reports whether the event is a read by the user or by a simulated client.
func (n nodeStep) isAskedToRead() bool {
	sent, _ := n.effects.First(core.KindClientSent).(core.ClientSent)
	return n.event.Kind() == core.KindRead || sent.Read
}

// readChecks returns raft's checks for a read (raft.stepLeader), followed by the driver's check that the read index has
// been applied.
func readChecks(n *Node, read pendingRead) checklist {
	checks := leadershipChecks(n, read.confirmedBy)
	termCommit := checks.find(CheckTermCommit)
	// raft holds the read back until the leader's first commit, so it has no read index yet.
	if termCommit.Verdict == NotYet && !termCommit.RuleOff {
		return checks
	}
	if read.forwarded { // The follower that forwarded the read waits for its own state machine.
		return checks
	}
	return append(checks, Check{
		Kind:    CheckApplied,
		Verdict: passedIf(n.Applied >= read.index, NotYet),
		Left:    core.LogID{Index: read.index},
		Right:   core.LogID{Index: n.Applied},
	})
}

// leadershipChecks returns the checks by which a leader makes sure, before a read, that its commit index is up to date.
func leadershipChecks(n *Node, confirmedBy nodeset.Set) checklist {
	isAlone := len(n.Membership.Voters) == 1 && len(n.Membership.Outgoing) == 0
	if isAlone {
		return checklist{{Kind: CheckSingleVoter, Verdict: Passed, Holder: n.Membership.Voters[0]}}
	}
	committed := core.LogID{Term: n.CommittedTerm(), Index: n.Commit}
	checks := checklist{{
		Kind:    CheckTermCommit,
		Verdict: passedIf(committed.Term == n.Term, NotYet),
		RuleOff: n.Lacks(core.RuleReadAfterCommit),
		Left:    committed,
		Right:   core.LogID{Term: n.Term},
	}}
	if n.LeaseReads {
		return append(checks, Check{Kind: CheckReadLease, Verdict: Passed})
	}
	for _, confirmed := range n.Membership.tallies(CheckConfirmed, confirmedBy) {
		confirmed.RuleOff = n.Lacks(core.RuleReadMajority)
		checks = append(checks, confirmed)
	}
	return checks
}

// decideSendSnapshot returns a decision if a follower's message makes its leader switch to sending it a snapshot.
func decideSendSnapshot(n nodeStep, m *Message) (*Decision, Verdict) {
	if m == nil || !n.keepsLeading() {
		return nil, NotReached
	}
	was, now := n.peerProgress(m.From)
	next, isLogged := n.loggedNextIndex()
	if !isLogged || was.is(tracker.StateSnapshot) || !now.is(tracker.StateSnapshot) {
		return nil, NotReached
	}
	first, last := n.was.Log.Compacted.Index+1, n.was.Log.Last()
	if next > last.Index { // A follower can only be ahead of its leader after a lost disk, or with a rule off.
		return nil, NotReached
	}
	checks := checklist{
		{Kind: CheckBehind, Verdict: Passed, Left: core.LogID{Index: next - 1}, Right: last},
		{Kind: CheckKept, Verdict: passedIf(next >= first, Failed), Left: core.LogID{Index: next}, Right: core.LogID{Index: first}},
	}
	needsSnapshot := checks.evaluate() == Failed
	d := &Decision{Kind: DecideSendSnapshot, Peer: m.From, Checks: checks, Index: now.Pending, Outcome: Passed}
	return d, passedIf(needsSnapshot, Failed)
}

// loggedNextIndex returns the follower's next index as the library logged it when it sent a snapshot. Neither frame has
// that value, because a rejection can lower it and the snapshot raise it again within one event.
func (n nodeStep) loggedNextIndex() (core.Index, bool) {
	_, progress, _ := strings.Cut(logged.Find(n.effects, "sent snapshot[index: ").Line, " next=")
	digits, _, _ := strings.Cut(strings.TrimSuffix(progress, "]"), " ")
	next, err := strconv.ParseUint(digits, 10, 64)
	return core.Index(next), err == nil
}

// decideQuorum returns a decision if a tick makes a leader run its quorum check (CheckQuorum).
func decideQuorum(n nodeStep, _ *Message) (*Decision, Verdict) {
	if n.event.Kind() != core.KindTick || !n.was.hasRole(core.Leader) {
		return nil, NotReached
	}
	t := newTimerExplainer(n)
	if !t.quorumLost && !t.passedQuorumCheck() {
		return nil, NotReached
	}
	var active nodeset.Set
	for _, p := range n.was.Progress {
		if p.Active {
			active = active.With(p.Node)
		}
	}
	checks := n.was.Membership.tallies(CheckActive, active)
	for i := range checks {
		checks[i].Verdict = passedIf(checks[i].Verdict == Passed, Failed)
	}
	d := &Decision{Kind: DecideQuorum, Checks: checks, Routine: !t.quorumLost}
	d.Outcome = passedIf(!t.quorumLost, Failed)
	return d, checks.evaluateTallies(0)
}
