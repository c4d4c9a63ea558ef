package find

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/fsm"
)

// A request without a session takes effect twice if the network duplicates it on its way to the leader. That
// breaks Linearizability with any library and any state machine, so a search must not do it.

// takesEffectAgain reports whether a duplicate of a message would have a request executed twice.
func takesEffectAgain(m *core.Message) bool {
	return m.Raft.GetType() == raftpb.MsgProp && slices.ContainsFunc(m.Raft.GetEntries(), lacksSession)
}

// repeatsRequest reports whether a message is such a duplicate.
func repeatsRequest(m *core.Message) bool { return m != nil && m.ID.Copy > 0 && takesEffectAgain(m) }

// lacksSession reports whether an entry holds a request that a state machine can't recognise when it comes again.
func lacksSession(e *raftpb.Entry) bool {
	request, err := fsm.ParseRequest(e.GetData())
	return e.GetType() == raftpb.EntryNormal && err == nil && request.Client == ""
}

// dropsRepeatedRequests reports whether the runs need withoutRepeatedRequests: only Requests and Begin bring in
// requests without a session whose effect is read. Saved searches depend on the runs of a world without Vary.
func (w World) dropsRepeatedRequests() bool { return w.Vary && len(w.Requests)+len(w.Begin) > 0 }

// withoutRepeatedRequests returns a generator of events that drops each duplicate of a request without a session as
// soon as a link or a surprise has made it. All other events come from next.
func withoutRepeatedRequests(next generator) generator {
	var duplicates []core.MsgID
	return func(r *Run) (core.Event, bool) {
		for _, fx := range r.Effects {
			if sent, is := fx.(core.MessageSent); is && repeatsRequest(sent.Message) {
				duplicates = append(duplicates, sent.Message.ID)
			}
		}
		for len(duplicates) > 0 {
			id := duplicates[0]
			duplicates = duplicates[1:]
			if _, err := r.Cluster.Message(id); err == nil {
				return core.Drop{Msg: id}, true
			}
		}
		return next(r)
	}
}
