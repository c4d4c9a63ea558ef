package check

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// This file checks terms, campaigns, votes and the end of a leadership.

// transferContext is the Context that raft puts in a vote request during a leadership transfer.
const transferContext = "CampaignTransfer"

// countTicks updates the node's tick count. If an event other than Tick moves the node's clock, the number of ticks is
// unknown. countTicks then treats the lease as ended and resets silenceCountsFrom, so that no rule about time can blame
// the node wrongly. A leadership transfer also resets silenceCountsFrom, because it gives the leader a new timeout.
func (s *step) countTicks(e core.Event) {
	passed := s.actual.Clock() - s.clock
	s.clock += passed
	switch e.(type) {
	case core.Tick:
		s.ticks += int(passed / s.actual.TickLength())
	case core.TransferLeader:
		s.silenceCountsFrom = s.ticks
	default:
		if passed != 0 {
			s.leaseEnd, s.silenceCountsFrom = 0, s.ticks
		}
	}
}

// heardTerm returns the higher of the node's term before the step and the term of the input. It ignores pre-vote
// requests and granted pre-votes, which carry a term that has not begun.
func (s *step) heardTerm() core.Term {
	if s.received(raftpb.MsgPreVote) || s.received(raftpb.MsgPreVoteResp) && !s.input.GetReject() {
		return s.before.Term
	}
	return max(s.before.Term, core.Term(s.input.GetTerm()))
}

// mayIgnoreCandidate reports whether the input is a vote or pre-vote request that the node may ignore, because it knows
// a leader and CheckQuorum is on.
func (s *step) mayIgnoreCandidate() bool {
	if !s.received(raftpb.MsgVote) && !s.received(raftpb.MsgPreVote) {
		return false
	}
	hasLease := s.before.Leader != 0 && s.actual.Options().CheckQuorum
	isTransfer := string(s.input.GetContext()) == transferContext
	return hasLease && !isTransfer && core.Term(s.input.GetTerm()) > s.before.Term
}

// checkLease is called when a node adopts a higher term or grants a pre-vote. It reports a violation if the node did so
// for a candidate while its leader's lease was still running.
func (s *step) checkLease() {
	if s.mayIgnoreCandidate() && (s.before.Role == core.Leader || s.ticks < s.leaseEnd) {
		s.report(leaderLease, "{node} heeds a {message} of term {term} from {sender}, though the lease of {leader} for term {current} has not run out.",
			s.input.GetType(), s.input.GetTerm(), core.NodeID(s.input.GetFrom()), s.before.Leader, s.before.Term)
	}
}

// checkForgetting checks a ForgetLeader event. With lease-based reads, a node must not forget its leader before the
// lease ends, because the leader relies on it not to vote for another node.
func (s *step) checkForgetting() {
	if s.actual.Options().LeaseReads && s.state.Leader != s.before.Leader && s.ticks < s.leaseEnd {
		s.report(leaderLease, "{node} forgets {leader}, whose lease for term {term} has not run out.", s.before.Leader, s.before.Term)
	}
}

// checkHeardTerm checks that the node adopted the input's term if it had to, and that a candidate stepped down for a
// current leader.
func (s *step) checkHeardTerm() {
	m := s.input
	behind := max(s.before.Term, s.state.Term) < s.heardTerm() && !s.mayIgnoreCandidate()
	campaigns := s.state.Role == core.Candidate || s.state.Role == core.PreCandidate
	switch {
	case behind || campaigns && s.heardFromLeader():
		s.report(higherTerm, "{node} is a {role} in term {term} after a {message} of term {later} from {sender}.", s.state.Role, s.state.Term, m.GetType(), m.GetTerm(), core.NodeID(m.GetFrom()))
	case s.received(raftpb.MsgPreVote) && s.state.Vote != s.before.Vote && s.state.Term == s.before.Term:
		s.report(newTerm, "{node} votes for {candidate} in term {term}, though it was only asked for a pre-vote.", s.state.Vote, s.state.Term)
	case s.state.Term > s.before.Term:
		s.checkLease()
	}
}

// checkElection checks a change of the node's term or role.
func (s *step) checkElection(before, after core.State) {
	if after.Term == before.Term && after.Role == before.Role {
		return
	}
	allowed := max(before.Term, s.heardTerm())
	if after.Role == core.Candidate {
		allowed++
	}
	switch {
	case after.Role == core.Candidate && after.Term < allowed:
		s.report(newTerm, "{node} becomes a candidate in term {term}, which is not a new term.", after.Term)
	case after.Term > before.Term && after.Term != allowed:
		s.report(newTerm, "{node} goes from term {before} to term {after} as a {role}, though the latest term that it has heard of is {heard}.", before.Term, after.Term, after.Role, max(before.Term, s.heardTerm()))
	}
	switch after.Role {
	case core.PreCandidate:
		s.checkEligible()
	case core.Candidate:
		s.checkEligible()
		s.checkCandidacy(before, after)
	case core.Leader:
		s.checkWin(before, after.Term)
	}
	s.votes = 0
}

func (s *step) checkEligible() {
	switch change := s.unappliedChange(s.state.Commit); {
	case !s.config.hasVoter(s.id):
		// Translators: {voters} is "the voters S1 and S2".
		s.report(eligibleCandidate, "{node} campaigns, though it is not among {voters}.", s.config.allVotersText())
	case change != 0:
		s.report(eligibleCandidate, "{node} campaigns, though it has not applied the committed membership change at index {index}.", change)
	case s.log.snapshotIndex > s.stored.disk.snapshotIndex:
		s.report(eligibleCandidate, "{node} campaigns, though its snapshot up to index {index} is not on disk.", s.log.snapshotIndex)
	}
}

// checkCandidacy checks the start of an election.
func (s *step) checkCandidacy(before, after core.State) {
	if after.Vote != s.id {
		s.report(oneVote, "{node} campaigns in term {term} without recording its vote for itself.", after.Term)
	}
	if !s.actual.Options().PreVote || s.receivedFresh(raftpb.MsgTimeoutNow) {
		return
	}
	granted := s.votes
	granted = granted.With(s.id)
	if before.Role != core.PreCandidate || !s.config.voters.IsQuorum(granted) {
		s.report(preVoteFirst, "{node} starts an election in term {term} as a {role} with pre-votes from {granters}. It must be a pre-candidate with a majority of {voters}.",
			after.Term, before.Role, english.ListValues(granted.IDs()), s.config.String())
	}
}

// checkWin checks that a new leader has a majority of the votes, and resets what it knows about its followers.
func (s *step) checkWin(before core.State, term core.Term) {
	granted := s.votes
	if s.stored.saved.Vote == (core.Vote{Term: term, Node: s.id}) {
		granted = granted.With(s.id)
	}
	if before.Role != core.Candidate || before.Term != term {
		s.report(majorityVote, "{node} becomes leader of term {term}, though it was a {role} in term {before}.", term, before.Role, before.Term)
	} else if !s.config.voters.IsQuorum(granted) {
		s.report(majorityVote, "{node} becomes leader of term {term} with votes from {granters}, which is not a majority of {voters}.",
			term, english.ListValues(granted.IDs()), s.config.String())
	}
	clear(s.peers[:])
	clear(s.heartbeats)
	s.silenceCountsFrom, s.ledBefore, s.highestLed = s.ticks, term <= s.highestLed, max(term, s.highestLed)
}

// checkVoteRequest checks a request for a vote or a pre-vote. It accepts a range of terms, because a node can campaign
// several times in an event with many ticks.
func (s *step) checkVoteRequest(m *raftpb.Message) {
	term, to, highest := core.Term(m.GetTerm()), core.NodeID(m.GetTo()), s.state.Term
	if m.GetType() == raftpb.MsgPreVote {
		highest++
	}
	switch claimed := previousID(m); {
	case term <= s.before.Term || term > highest:
		s.report(honestVoteRequest, "{node} sends {receiver} a {message} for term {term} as a {role} in term {current}.", to, m.GetType(), term, s.state.Role, s.state.Term)
	case claimed != s.log.lastID():
		s.report(honestVoteRequest, "{node} tells {receiver} in a {message} that its log ends with entry {claimed}, but it ends with entry {last}.", to, m.GetType(), claimed, s.log.lastID())
	case string(m.GetContext()) == transferContext && !s.receivedFresh(raftpb.MsgTimeoutNow):
		s.report(honestVoteRequest, "{node} tells {receiver} that its campaign for term {term} is a hand-over, but no leader has asked for one.", to, term)
	}
}

// checkVote checks a vote or a pre-vote that the node grants. request is the type of message that asks for it.
func (s *step) checkVote(m *raftpb.Message, request raftpb.MessageType, what say.Text) {
	term, to := core.Term(m.GetTerm()), core.NodeID(m.GetTo())
	theirs, own := previousID(s.input), s.log.lastID()
	switch {
	case s.received(request) && s.stale():
		// Translators: in this and the next texts, {vote} is "vote" or "pre-vote".
		s.report(staleTerm, "{node} grants {candidate} a {vote} for term {term}, though it is in term {current}.", to, what, s.input.GetTerm(), s.before.Term)
	case !s.respondsTo(m, request) || m.GetTerm() != s.input.GetTerm():
		s.report(oneVote, "{node} grants {candidate} a {vote} for term {term}, which it was not asked for.", to, what, term)
	case term == s.before.Term && s.before.Vote != 0 && s.before.Vote != to:
		s.report(oneVote, "{node} grants {candidate} a {vote} for term {term}, in which it voted for {other}.", to, what, term, s.before.Vote)
	case theirs.Term < own.Term || theirs.Term == own.Term && theirs.Index < own.Index:
		s.report(upToDateVote, "{node} grants {candidate} a {vote} for term {term}, though its own log ends with entry {own} and the candidate's with entry {theirs}.", to, what, term, own, theirs)
	case request == raftpb.MsgPreVote:
		s.checkLease()
	case s.state.Term != term || s.state.Vote != to:
		s.report(oneVote, "{node} grants {candidate} a vote for term {term} without recording it.", to, term)
	}
}

// checkStepDown checks that a leader may go on leading. raft checks for a quorum only once per election timeout, so a
// leader can last for two timeouts without hearing from a majority.
func (s *step) checkStepDown() {
	if s.state.Role != core.Leader {
		return
	}
	options := s.actual.Options()
	if options.StepDownOnRemoval && len(s.laterConfigs) > 0 && !s.config.hasVoter(s.id) {
		s.report(stepDown, "{node} goes on leading term {term}, though it is not among {voters}.", s.ledTerm, s.config.allVotersText())
	}
	since := s.ticks - 2*options.ElectionTick
	if !options.CheckQuorum || s.silenceCountsFrom >= since {
		return
	}
	if heard := s.supporters(true, func(p peer) bool { return p.heardTick >= since }); !s.config.voters.IsQuorum(heard) {
		s.report(stepDown, "{node} goes on leading term {term}, though for {ticks} ticks it has been in touch only with {peers}, which is not a majority of {voters}.",
			s.ledTerm, s.ticks-since, english.ListValues(heard.IDs()), s.config.String())
		s.silenceCountsFrom = s.ticks
	}
}
