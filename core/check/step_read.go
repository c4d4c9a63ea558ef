package check

import (
	"bytes"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say/english"
)

// This file checks reads through ReadIndex. A follower confirms the leader by echoing a heartbeat's context. The
// checker doesn't interpret the context. An echo proves only that the follower responded after the first heartbeat with
// that context was sent.

// waitingRead is a read that a leader has received but not answered.
type waitingRead struct {
	event  int        // the event in which the read first arrived
	commit core.Index // the leader's commit index at that time
	copies int        // unanswered copies; the network may deliver a forwarded read more than once
}

// readID returns the handle of the read, given the entries of a MsgReadIndex or MsgReadIndexResp.
func readID(entries []*raftpb.Entry) core.HandleID {
	m := core.Message{Raft: &raftpb.Message{Type: raftpb.MsgReadIndex.Enum(), Entries: entries}}
	id, _ := m.ReadOf()
	return id
}

// recordRead records a read that reaches the node in this step, from a client or from another node.
func (s *step) recordRead() {
	var id core.HandleID
	if h := s.actual.Asked(); h != nil && h.ID != s.lastRequest {
		s.lastRequest = h.ID
		if h.Read() {
			id = h.ID
		}
	} else if s.received(raftpb.MsgReadIndex) {
		id = readID(s.input.GetEntries())
	}
	if id.Node == 0 || s.before.Leader == 0 {
		return
	}
	s.readsIn++
	if s.before.Role != core.Leader {
		return
	}
	read, known := s.reads[id]
	if !known {
		read = waitingRead{event: s.checker.event, commit: s.before.Commit}
	}
	read.copies++
	s.reads[id] = read
}

// checkReadsAreKept checks that raft doesn't silently drop a read during the step. The liveness checks in package
// recovery would miss that, because the client retries. Comparing counts is enough, because checkRead reports any
// answer to a read that isn't pending.
func (s *step) checkReadsAreKept() {
	due, kept, held := s.readsIn, s.readsOut, s.actual.Internals().WaitingReads()
	if s.before.Role == core.Leader && s.state.Role == core.Leader && s.state.Term == s.before.Term {
		due, kept = due+s.readsInRaft, kept+held
	}
	s.readsInRaft = held
	if kept < due {
		s.report(keptRead, "{node} drops a read as a {role} in term {term}: it answers, forwards or keeps only {kept} of {total}.", s.state.Role, s.state.Term, kept, due)
	}
}

// checkConfirmation checks a follower's response to a heartbeat.
func (s *step) checkConfirmation(m *raftpb.Message) {
	if !s.respondsTo(m, raftpb.MsgHeartbeat) || !bytes.Equal(m.GetContext(), s.input.GetContext()) {
		s.report(staleTerm, "{node} confirms a heartbeat to {leader} that it has not received in term {term}.", core.NodeID(m.GetTo()), s.state.Term)
	}
}

// checkRead checks raft's decision that a read may be served once index is applied. entries identify the read (see
// readID).
func (s *step) checkRead(entries []*raftpb.Entry, index core.Index) {
	s.readsOut++
	id := readID(entries)
	if s.receivedFresh(raftpb.MsgReadIndexResp) && id == readID(s.input.GetEntries()) {
		if told := core.Index(s.input.GetIndex()); index < told {
			s.report(readIndex, "{node} serves read {read} at index {index}, though the leader has named index {named}.", id, index, told)
		}
		return
	}
	read, known := s.reads[id]
	if !known || s.ledTerm == 0 {
		s.report(readIndex, "{node} answers read {read} as a {role} in term {term}, though it is not a leader with that read pending.", id, s.state.Role, s.state.Term)
		return
	}
	read.copies--
	if read.copies == 0 {
		delete(s.reads, id)
	} else {
		s.reads[id] = read
	}
	confirmed := s.supporters(true, func(p peer) bool { return p.confirmedEvent >= read.event })
	switch {
	case index < read.commit || index > s.state.Commit:
		s.report(readIndex, "{node} answers read {read} with index {index}; its commit index was {before} when the read arrived, and is {after}.", id, index, read.commit, s.state.Commit)
	case s.inAnyConfig(configuration.hasSingleVoter):
		// With a single voter, raft skips both conditions below. docs/library-faults.md describes the two kinds of
		// stale read that this allows.
	case s.log.idAt(index).Term != s.ledTerm:
		s.report(readIndex, "{node} answers read {read} with index {index}, which comes before the first entry of its term {term}.", id, index, s.ledTerm)
	case s.actual.Options().LeaseReads || s.ledBefore: // a node that leads a term twice cannot tell old confirmations from new ones
	case !s.config.voters.IsQuorum(confirmed):
		s.report(readMajority, "{node} answers read {read}, though since it arrived the leader of term {term} has been confirmed only by {peers}, which is not a majority of {voters}.",
			id, s.ledTerm, english.ListValues(confirmed.IDs()), s.config.String())
	}
}
