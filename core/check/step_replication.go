package check

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say/english"
)

// This file checks what leaders and followers tell each other about their logs, and what they commit.

// checkLeaderMessage checks a message that only a leader may send.
func (s *step) checkLeaderMessage(m *raftpb.Message) {
	kind, to, commit := m.GetType(), core.NodeID(m.GetTo()), core.Index(m.GetCommit())
	acknowledged := s.peers[to].acknowledged
	if kind == raftpb.MsgSnap {
		commit = snapshotID(m).Index
	}
	switch {
	case s.ledTerm == 0 || core.Term(m.GetTerm()) != s.ledTerm:
		s.report(honestLeader, "{node} sends {receiver} a {message} of term {term}, which it does not lead.", to, kind, m.GetTerm())
	case commit > s.state.Commit:
		s.report(honestLeader, "{node} tells {receiver} in a {message} that index {index} is committed, but its commit index is {commit}.", to, kind, commit, s.state.Commit)
	case kind == raftpb.MsgApp:
		s.checkSentEntry(m, previousID(m), previousID(m).Index)
		for i, e := range m.GetEntries() {
			s.checkSentEntry(m, entryID(e), previousID(m).Index+1+core.Index(i))
		}
	case kind == raftpb.MsgSnap:
		s.checkSentEntry(m, snapshotID(m), commit)
	case kind == raftpb.MsgTimeoutNow:
		if acknowledged < s.log.last {
			s.report(completeHandOver, "{node} tells {receiver} to campaign, which has acknowledged index {index} of {last}.", to, acknowledged, s.log.last)
		}
	case commit > acknowledged:
		s.report(commitWithinMatch, "{node} tells {receiver} in a heartbeat to commit index {commit}, but {receiver} has acknowledged only index {index} in term {term}.", to, commit, acknowledged, s.ledTerm)
	default:
		if context := string(m.GetContext()); s.heartbeats[context] == 0 {
			s.heartbeats[context] = s.checker.event
		}
	}
}

// checkSentEntry checks that sent, an entry that m carries or refers to, is the entry at index in the leader's log.
func (s *step) checkSentEntry(m *raftpb.Message, sent core.LogID, index core.Index) {
	if sent.Index != index || !s.log.matches(sent) {
		s.report(honestLeader, "{node} sends {receiver} a {message} that names entry {entry}, where its log has {held}.", core.NodeID(m.GetTo()), m.GetType(), sent, describeSlot(s.log.idAt(index)))
	}
}

// checkAcknowledgement checks a follower's claim that its log matches the leader's up to an index. The follower may
// always claim this up to its own commit index, because every leader has the committed entries.
func (s *step) checkAcknowledgement(m *raftpb.Message) {
	known := s.before.Commit
	if m.GetTo() == s.input.GetFrom() {
		known = max(known, s.matchedUpTo)
	}
	switch index, to := core.Index(m.GetIndex()), core.NodeID(m.GetTo()); {
	case index > known:
		s.report(honestAcknowledgement, "{node} acknowledges index {index} to {leader}, but knows only that their logs match up to index {known}.", index, to, known)
	case core.Term(m.GetTerm()) != s.state.Term:
		s.report(honestAcknowledgement, "{node} acknowledges index {index} to {leader} for term {term}, but is in term {current}.", index, to, m.GetTerm(), s.state.Term)
	}
}

// checkCommit checks an increase of the commit index.
func (s *step) checkCommit(before, after core.State) {
	switch {
	case after.Commit <= before.Commit:
	case s.ledTerm != 0 && s.ledTerm == after.Term:
		s.checkLeaderCommit(s.log.idAt(after.Commit))
	default:
		s.checkFollowerCommit(after.Commit)
	}
}

func (s *step) checkLeaderCommit(id core.LogID) {
	if id.Term != s.ledTerm && id.Term != 0 {
		s.report(ownTermCommit, "{node} commits index {index}, which is from term {term}, while it leads term {current}.", id.Index, id.Term, s.ledTerm)
		return
	}
	have := s.supporters(s.stored.disk.matches(id), func(p peer) bool { return p.acknowledged >= id.Index })
	if !s.inAnyConfig(func(c configuration) bool { return c.voters.IsQuorum(have) }) {
		s.report(majorityCommit, "{node} commits index {index} in term {term}, but knows it to be on disk only at {holders}, which is not a majority of {voters}.",
			id.Index, s.ledTerm, english.ListValues(have.IDs()), s.config.String())
	}
}

func (s *step) checkFollowerCommit(index core.Index) {
	told := core.Index(s.input.GetCommit())
	if s.received(raftpb.MsgSnap) {
		told = snapshotID(s.input).Index
	}
	switch {
	case !s.heardFromLeader():
		s.report(followerCommit, "{node} commits index {index} as a {role}, though no leader of its term has told it to.", index, s.state.Role)
	case index > told:
		s.report(followerCommit, "{node} commits index {index}, though the leader's {message} commits only index {commit}.", index, s.input.GetType(), told)
	case index > s.matchedUpTo && !s.received(raftpb.MsgHeartbeat): // commitWithinMatch checks heartbeats at the sender
		s.report(followerCommit, "{node} commits index {index}, though the leader's {message} shows only that their logs match up to index {matched}.", index, s.input.GetType(), s.matchedUpTo)
	}
}
