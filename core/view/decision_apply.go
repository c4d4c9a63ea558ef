package view

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/fsm"
)

// decideApply is about the last entry of the event that the state machine skips, as fsm.Sessions does.
func decideApply(n nodeStep, _ *Message) (*Decision, Verdict) {
	if len(n.now.Sessions) == 0 || n.effects.First(core.KindSnapshotInstalled) != nil { // A snapshot brings sessions that no frame shows.
		return nil, NotReached
	}
	var d *Decision
	latest := map[string]uint64{} // the sequence numbers that this event has applied, by client
	for _, fx := range n.effects {
		applied, is := fx.(core.Applied)
		if !is || applied.Node != n.id {
			continue
		}
		request, hasSession := sessionRequest(applied)
		if !hasSession {
			continue
		}
		remembered := max(latest[request.Client], n.was.sequenceOf(request.Client))
		if request.Sequence > remembered {
			latest[request.Client] = min(request.Sequence, n.now.sequenceOf(request.Client)) // A new client may find no room.
			continue
		}
		entry := core.LogID{Term: core.Term(applied.Entry.GetTerm()), Index: core.Index(applied.Entry.GetIndex())}
		repeat := &Repeat{Client: request.Client, InEntry: request.Sequence, InSession: remembered}
		check := Check{Kind: CheckNewRequest, Verdict: Failed, Decides: true, Left: entry, Repeat: repeat}
		d = &Decision{Kind: DecideApply, Outcome: Failed, Index: entry.Index, Checks: []Check{check}}
	}
	return d, Failed
}

// sessionRequest returns the request that a state machine was given, and reports whether it was given one with a session.
func sessionRequest(applied core.Applied) (fsm.Request, bool) {
	if applied.Err != nil || applied.Entry.GetType() != raftpb.EntryNormal {
		return fsm.Request{}, false
	}
	request, err := fsm.ParseRequest(applied.Entry.GetData())
	return request, err == nil && request.Client != ""
}

// sequenceOf returns the sequence number in a client's session, or 0 if it has none.
func (n *Node) sequenceOf(client string) uint64 {
	if i := slices.IndexFunc(n.Sessions, func(s Session) bool { return s.Client == client }); i >= 0 {
		return n.Sessions[i].Sequence
	}
	return 0
}
