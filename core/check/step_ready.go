package check

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// This file checks what raft asks its driver to write and to apply, and that votes and acknowledgements are sent only
// after the data behind them is on disk.

// checkReady checks a Ready. Taking the Ready is the first thing that happens in its step, so it must match s.before.
func (s *step) checkReady(rd *raft.Ready) {
	s.readsIn, s.readsOut = s.readsIn+s.checkedUnsent.reads, s.readsOut+len(rd.ReadStates)
	s.checkedUnsent = unsentCounts{}
	vote, handed := core.Vote{Term: s.before.Term, Node: s.before.Vote}, s.handedVote
	if rd.HardState != nil {
		handed = core.HardStateOf(rd.HardState).Vote
	}
	switch {
	case handed != vote:
		s.report(durableWrite, "{node} is in term {term} with a vote for {candidate}, but has handed out term {handed} and a vote for {other} to write.", vote.Term, vote.Node, handed.Term, handed.Node)
	case !rd.MustSync && len(rd.Entries) > 0:
		s.report(durableWrite, "{node} hands out entry {entry} to write, without asking for a sync.", entryID(rd.Entries[0]))
	case !rd.MustSync && vote != s.handedVote:
		s.report(durableWrite, "{node} hands out term {term} and a vote for {candidate} to write, without asking for a sync.", vote.Term, vote.Node)
	}
	s.handedVote = vote
	async := s.actual.Options().AsyncStorageWrites
	for _, e := range rd.CommittedEntries {
		id := entryID(e)
		switch {
		case id.Index != s.handedApply+1:
			s.report(applyInOrder, "{node} hands out entry {entry} to apply after index {index}.", id, s.handedApply)
		case id.Index > s.before.Commit:
			s.report(applyInOrder, "{node} hands out entry {entry} to apply, though its commit index is {index}.", id, s.before.Commit)
		case !s.log.matches(id):
			s.report(applyInOrder, "{node} hands out entry {entry} to apply, though its log has {held}.", id, describeSlot(s.log.idAt(id.Index)))
		case async && !s.stored.disk.matches(id):
			s.report(applyInOrder, "{node} hands out entry {entry} to apply, though its disk has {held}.", id, describeSlot(s.stored.disk.idAt(id.Index)))
		}
		s.handedApply = id.Index
	}
}

// checkPromiseIsDurable checks that a node sends a vote or an acknowledgement only after the vote or the entries are on
// its disk. It also allows the message if the disk already has a later term. That is safe because the node will never
// vote in the earlier term again, and because only a leader that was elected without the entries can have overwritten
// them.
func (s *step) checkPromiseIsDurable(m *raftpb.Message) {
	term, to, saved, disk := core.Term(m.GetTerm()), core.NodeID(m.GetTo()), s.stored.saved.Vote, &s.stored.disk
	if m.GetReject() || saved.Term > term {
		return
	}
	switch index := core.Index(m.GetIndex()); {
	case m.GetType() == raftpb.MsgVoteResp && saved != core.Vote{Term: term, Node: to}:
		s.report(writeBeforeAnswer, "{node} sends {candidate} its vote for term {term}, while its disk has term {saved} and a vote for {other}.", to, term, saved.Term, saved.Node)
	case m.GetType() != raftpb.MsgAppResp || index == 0:
	case saved.Term < term:
		s.report(writeBeforeAnswer, "{node} acknowledges index {index} to {leader} for term {term}, while its disk has term {saved}.", index, to, term, saved.Term)
	case index > disk.last,
		s.state.Term == term && index > s.log.snapshotIndex && disk.idAt(index) != s.log.idAt(index):
		s.report(writeBeforeAnswer, "{node} acknowledges index {index} to {leader}, while its disk has {held}.", index, to, describeSlot(disk.idAt(index)))
	}
}
