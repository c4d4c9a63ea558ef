package find

import (
	"glassraft/core"
	"glassraft/core/find/internal/session"
)

// dropsRepeatedRequests reports whether the runs need withoutRepeatedRequests: only Requests and Begin bring in
// requests without a session whose effect is read. Saved searches depend on the runs of a world without Vary.
func (w World) dropsRepeatedRequests() bool { return w.Vary && len(w.Requests)+len(w.Begin) > 0 }

// withoutRepeatedRequests returns a generator of events that drops each duplicate of a request without a session as
// soon as a link or a surprise has made it. All other events come from next.
func withoutRepeatedRequests(next generator) generator {
	var duplicates []core.MsgID
	return func(r *Run) (core.Event, bool) {
		for _, fx := range r.Effects {
			if sent, is := fx.(core.MessageSent); is && session.RepeatsRequest(sent.Message) {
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
