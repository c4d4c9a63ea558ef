package check

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/english"
	"glassraft/core/say"
)

// This file checks terms, campaigns, votes and the end of a leadership.

// transferContext marks a request for a vote that the old leader has asked for.
const transferContext = "CampaignTransfer"

// countTicks advances the node's own time. Other events than Tick move a clock by an unknown number of ticks, so the rules
// about time give the node the benefit of the doubt then. A leader also gets a new timeout for each hand-over.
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

// heardTerm returns the node's term before the step, or that of the input if it is later. A pre-vote and its grant carry a
// term that has not begun, so they do not count.
func (s *step) heardTerm() core.Term {
	if s.received(raftpb.MsgPreVote) || s.received(raftpb.MsgPreVoteResp) && !s.input.GetReject() {
		return s.before.Term
	}
	return max(s.before.Term, core.Term(s.input.GetTerm()))
}

// mayIgnoreCandidate reports whether the input is a request for a vote that a lease can make the node ignore.
func (s *step) mayIgnoreCandidate() bool {
	if !s.received(raftpb.MsgVote) && !s.received(raftpb.MsgPreVote) {
		return false
	}
	hasLease := s.before.Leader != 0 && s.actual.Options().CheckQuorum
	isTransfer := string(s.input.GetContext()) == transferContext
	return hasLease && !isTransfer && core.Term(s.input.GetTerm()) > s.before.Term
}

// checkLease checks that a node that helps a candidate is not bound to its leader.
func (s *step) checkLease() {
	if s.mayIgnoreCandidate() && (s.before.Role == core.Leader || s.ticks < s.leaseEnd) {
		s.report(leaderLease, "{node} heeds a {message} of term {term} from {sender}, though the lease of {leader} for term {current} has not run out.",
			s.input.GetType(), s.input.GetTerm(), core.NodeID(s.input.GetFrom()), s.before.Leader, s.before.Term)
	}
}

// checkForgetting checks the effect of a ForgetLeader event. The leader's reads may rely on the node's loyalty.
func (s *step) checkForgetting() {
	if s.actual.Options().LeaseReads && s.state.Leader != s.before.Leader && s.ticks < s.leaseEnd {
		s.report(leaderLease, "{node} forgets {leader}, whose lease for term {term} has not run out.", s.before.Leader, s.before.Term)
	}
}

// checkHeardTerm checks that the node gave way to the term of the input, if it had to.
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

// checkWin checks the votes of a new leader, which then knows nothing about its followers.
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

// checkVoteRequest checks a request for a vote or a pre-vote. An event with many ticks can hold several campaigns.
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

// checkStepDown checks that a leader may go on leading. The library looks back once in each election timeout, so a majority
// can be silent for two.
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
