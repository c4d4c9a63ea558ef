package table

import (
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/fsm"
)

// Reply is what the client knows about a request. The zero value means that there is no request.
type Reply struct {
	Request string // in a few characters; for a read, the key
	IsRead  bool
	Node    core.NodeID // the node that was asked
	Outcome core.Outcome
	Word    string // the outcome or the answer, in the reader's language
	Trouble bool   // the request is stuck or has failed
	Reason  say.Text
	// Named is set if the column also holds other entries or their traces, so that the reply must say which write it means.
	Named bool
}

// Replies returns the reply above each visible column, and the latest request if it is a read or has no column.
func (m *Model) Replies(w *Window) (above []Reply, latest Reply) {
	above = make([]Reply, len(w.Columns))
	if m.session.Mode().Recording() != nil {
		return above, latest
	}
	f, checks := m.session.Frame, m.session.Checks()
	for i, c := range w.Columns {
		if write, has := checks.WriteAt(c.Last); has {
			above[i] = newReply(write)
			above[i].Named = !holdsOnly(f, c.Last, write.Request) || m.hasLostOther(c.Last, write.Request)
		}
	}
	for o := range checks.Requests() {
		if !hasColumn(o) {
			if !m.hasFailedEarlier(o.Operation) {
				latest = newReply(o)
			}
			break
		}
		if m.Layout().need.open {
			break // Newer writes take its place.
		}
	}
	return above, latest
}

// hasFailedEarlier reports whether a write was refused or left in doubt before the current step or move.
func (m *Model) hasFailedEarlier(o check.Operation) bool {
	scope, hasFailed := m.scope(), o.Outcome == core.Refused || o.Outcome == core.InDoubt
	return !o.Read && hasFailed && scope.Need != nil && o.Event <= scope.Since
}

// hasColumn reports whether a request has an entry. A simulated client's write will soon have one, unless it was refused.
func hasColumn(o check.Status) bool {
	if o.Client != 0 {
		return !o.Read && o.Outcome != core.Refused
	}
	return o.HasEntry
}

// holdsOnly reports whether some log holds a request at an index, and none holds anything else there.
func holdsOnly(f *view.Frame, index core.Index, request string) (held bool) {
	for i := range f.Nodes {
		if e, has := f.Nodes[i].Log.At(index); has {
			if e.Text != request {
				return false
			}
			held = true
		}
	}
	return held
}

// hasLostOther reports whether some node has just lost anything but a request at an index.
func (m *Model) hasLostOther(index core.Index, request string) bool {
	isOther := func(e view.Entry) bool { return e.ID.Index == index && e.Text != request }
	return slices.ContainsFunc(m.traces.list, func(t trace) bool { return slices.ContainsFunc(t.Entries, isOther) })
}

func newReply(o check.Status) Reply {
	r := Reply{Request: o.Request, IsRead: o.Read, Node: o.Node, Outcome: o.Outcome, Reason: o.Reason}
	if !o.Read {
		r.Request = view.RequestLabel(o.Request)
	}
	var word say.Text
	switch {
	case o.Outcome == core.Refused, o.Outcome == core.Answered && o.Answer.Status == fsm.StatusError:
		word, r.Trouble = "error", true // Translators: the reply to a client's request.
	case o.Outcome == core.Answered:
		r.Word = o.Answer.String()
		return r
	case o.Outcome == core.InDoubt, o.Dropped:
		word = "no reply" // Translators: the client will never learn what became of its request.
	case o.Stuck:
		word, r.Trouble = "stuck", true // Translators: a client's request waits until a fault is repaired.
	default:
		word = "waits" // Translators: the client waits for the reply to its request.
	}
	r.Word = say.Shown(word)
	return r
}
