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

// Three known faults let a leader confirm a read at an outdated index. RemovedLeader and EarlyRead come
// from the library's shortcut for a single voter, and LeaseRead from a lease that has no timer.

// staleRead is a read that a leader has confirmed at an outdated index through a known fault.
type staleRead struct {
	fault      Fault
	handle     core.HandleID
	key        string
	commit     core.Index // the index that the read should have waited for
	answeredAt int        // the event in which it was answered before that index was applied, or 0
}

// askedRead returns the read that the latest event has brought to a node, and that node; 0 if there is none.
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

// observeRead records a read that the latest event has made stale.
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

// singleVoterFault returns the fault through which a leader confirms reads at once although it must not, or "".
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

// isOnTime reports whether no clock has been wrong, and a node has missed no timer. The library warns that a lease
// needs that, so it is not to blame otherwise.
func (t *Tracker) isOnTime(n *core.Node, now core.Time) bool {
	timer, _ := n.Timer()
	return !t.hadClockFault && timer.Due >= now
}

// onAnswer records that a stale read was answered from an outdated state.
func (t *Tracker) onAnswer(handle core.HandleID, event int) {
	for i, read := range t.staleReads {
		if read.handle == handle && t.nodes[handle.Node].applied < read.commit {
			t.staleReads[i].answeredAt = event
		}
	}
}

// explainByRead returns the fault of the stale read that can have broken Linearizability, or "". The answer that no
// order explains is usually that read's own. But if a write in doubt can explain it, the contradiction shows only
// in a later answer about the same key.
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
