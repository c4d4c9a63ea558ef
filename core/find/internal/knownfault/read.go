package knownfault

import (
	"math"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/inspect"
	"glassraft/core/internal/session"
	"glassraft/fsm"
)

// Three known bugs let a leader confirm a read at an outdated index. RemovedLeader and EarlyRead arise because
// etcd/raft skips its checks if there is only one voter. LeaseRead arises because a lease has no expiry time: it lasts
// until the leader steps down.

// staleRead is a read that a leader has confirmed at an outdated index because of a known bug.
type staleRead struct {
	fault      Fault
	handle     core.HandleID
	key        string
	commit     core.Index // the index that the read should have waited for
	answeredAt int        // the event that answered the read before its node had applied that index, or 0
}

// askedRead returns the read that a node received in the latest event, and that node. Both are zero if there is none.
func askedRead(r inspect.Step) (core.HandleID, core.NodeID) {
	switch e := r.Event.(type) {
	case core.Read:
		if asked := r.Cluster.Nodes()[e.Node-1].Asked(); asked != nil {
			return asked.ID, e.Node
		}
	case core.ClientAct:
		if sent, is := r.Effects.First(core.KindClientSent).(core.ClientSent); is && sent.Read {
			return sent.Handle, sent.Handle.Node
		}
	case core.Deliver:
		if r.Delivered.Raft.GetType() == raftpb.MsgReadIndex && r.Effects.First(core.KindMessageLost) == nil {
			handle, _ := r.Delivered.ReadOf()
			return handle, r.Delivered.To()
		}
	}
	return core.HandleID{}, 0
}

// observeRead records a stale read if a leader with an outdated commit index has just received a read, and a known bug
// makes it confirm the read.
func (t *Tracker) observeRead(r inspect.Step) {
	nodes := r.Cluster.Nodes()
	handle, receiver := askedRead(r)
	if handle.Node == 0 || int(receiver) > len(nodes) {
		return
	}
	n := nodes[receiver-1]
	if !n.IsLeader() || n.State().Commit >= t.highestCommit {
		return
	}
	fault := singleVoterFault(n)
	if fault == "" && servesOnLease(n) && t.isOnTime(n, r.Cluster.Now()) {
		fault = LeaseRead
	}
	for h := range nodes[handle.Node-1].Waiting() {
		if fault != "" && h.ID == handle {
			read := staleRead{fault: fault, handle: handle, key: h.Request, commit: t.highestCommit}
			t.staleReads = append(t.staleReads, read)
		}
	}
}

// singleVoterFault returns the bug that makes the leader of a single-voter configuration confirm reads when it must
// not, or "".
func singleVoterFault(n *core.Node) Fault {
	m, s := n.Membership(), n.State()
	switch {
	case !isSound(n) || len(m.Voters) != 1 || m.Joint():
		return ""
	case m.Voters[0] != n.ID() && !n.Options().StepDownOnRemoval:
		return RemovedLeader
	case m.Voters[0] == n.ID() && inspect.TermAt(n, s.Commit) != s.Term:
		return EarlyRead
	}
	return ""
}

// servesOnLease reports whether a leader confirms reads at once because it has lease-based reads.
func servesOnLease(n *core.Node) bool {
	s := n.State()
	return isSound(n) && n.Options().LeaseReads && inspect.TermAt(n, s.Commit) == s.Term
}

// isOnTime reports whether the run has had no clock fault, and n has missed no timer. etcd/raft documents that leases
// need reliable clocks, so a stale read is not its bug otherwise.
func (t *Tracker) isOnTime(n *core.Node, now core.Time) bool {
	timer, _ := n.Timer()
	return !t.hadClockFault && timer.Due >= now
}

// onAnswer sets answeredAt if the request is a stale read that was answered from an outdated state.
func (t *Tracker) onAnswer(handle core.HandleID, event int) {
	for i, read := range t.staleReads {
		if read.handle == handle && t.nodes[handle.Node].applied < read.commit {
			t.staleReads[i].answeredAt = event
		}
	}
}

// explainByRead returns the bug behind a stale read that may have violated Linearizability, or "". The checker usually
// reports the violation at that read's own response. But if a write with an unknown outcome could account for the
// response, the contradiction only appears in a later response for the same key.
func (t *Tracker) explainByRead(v check.Violation, checker *check.Checker) Fault {
	for _, read := range t.staleReads {
		answered := read.answeredAt != 0 && read.answeredAt <= v.Event
		if answered && (read.answeredAt == v.Event || answersKey(checker, v.Event, read.key)) {
			return read.fault
		}
	}
	return ""
}

// answersKey reports whether an event has answered a request about a key of fsm.KV.
func answersKey(checker *check.Checker, event int, key string) bool {
	return checker.JudgesAnswers() && slices.ContainsFunc(checker.Requests(math.MaxInt), func(o check.Operation) bool {
		return o.Event == event && o.Outcome == core.Answered && keyOf(o) == key
	})
}

// keyOf returns the key of an operation on fsm.KV, or "" if it is malformed.
func keyOf(o check.Operation) string {
	if o.Read {
		return o.Request
	}
	_, text := session.Cut(o.Request)
	command, _ := fsm.ParseCommand(text)
	return command.Key
}
