package check

import (
	"bytes"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/english"
	"glassraft/core/internal/hooks"
)

// This file checks reads through ReadIndex. A follower confirms a heartbeat by returning its context. The context is taken as
// opaque: it proves that the follower answered after the first heartbeat that carried it, and no more.

// waitingRead is a read that reached a leader, and that it has not answered.
type waitingRead struct {
	event  int        // when the read first arrived
	commit core.Index // the leader's commit index at that time
	copies int        // the network may deliver a forwarded read more than once
}

// readID returns the read that the entries of a MsgReadIndex or of its response name.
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

// checkReadsAreKept checks that no read disappears in the step. A client's retry would hide that from the check of recovery. Counting is
// enough, because checkRead reports an answer to a read that isn't pending.
func (s *step) checkReadsAreKept() {
	due, kept, held := s.readsIn, s.readsOut, hooks.WaitingReads(s.actual)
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

// checkRead checks the decision that a read may be served once index is applied. entries name the read.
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
		// The library answers at once. docs/library-faults.md has the two stale reads that follow from this.
	case s.log.idAt(index).Term != s.ledTerm:
		s.report(readIndex, "{node} answers read {read} with index {index}, which comes before the first entry of its term {term}.", id, index, s.ledTerm)
	case s.actual.Options().LeaseReads || s.ledBefore: // a node that leads a term twice cannot tell old confirmations from new ones
	case !s.config.voters.IsQuorum(confirmed):
		s.report(readMajority, "{node} answers read {read}, though since it arrived the leader of term {term} has been confirmed only by {peers}, which is not a majority of {voters}.",
			id, s.ledTerm, english.ListValues(confirmed.IDs()), s.config.String())
	}
}
