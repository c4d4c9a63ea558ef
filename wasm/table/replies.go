package table

import (
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/fsm"
	"glassraft/wasm/app/session"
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
	requests := checks.PlainRequests()
	for i, c := range w.Columns {
		answer, has := checks.Answer(c.Last)
		if !has {
			continue
		}
		o := check.Operation{Node: answer.Handle.Node, Outcome: answer.Outcome, Answer: answer.Response}
		if at := slices.IndexFunc(requests, func(o check.Operation) bool { return isRequestOf(o, answer) }); at >= 0 {
			o = requests[at]
		} else if o.Request = loggedRequest(f, answer, c.Last); o.Request == "" {
			continue
		}
		above[i] = newReply(f, o)
		above[i].Named = !holdsOnly(f, c.Last, o.Request) || m.hasLostOther(c.Last, o.Request)
	}
	for _, o := range requests {
		if o.Read || !m.hasColumn(o) {
			if !m.hasFailedEarlier(o) {
				latest = newReply(f, o)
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

// isRequestOf reports whether an operation is the manual request that has an answer.
func isRequestOf(o check.Operation, a check.Answer) bool {
	return o.Client == 0 && o.Node == a.Handle.Node && o.Number == a.Handle.Seq
}

// hasColumn reports whether a recent write has an entry, or its reply stands above some column. That is assumed for a simulated
// client's, unless it was refused.
func (m *Model) hasColumn(o check.Operation) bool {
	if o.Client != 0 {
		return o.Outcome != core.Refused
	}
	isLogged := func(r view.Request) bool { return r.Text == o.Request && r.Entry.Index > 0 }
	if n, exists := m.session.Frame.Node(o.Node); exists && o.Outcome == core.Pending && slices.ContainsFunc(n.Waiting, isLogged) {
		return true // The reply above its column may be that to another leader's entry.
	}
	const recent = 64
	last := LastIndex(m.session.Frame) + recent/8 // The entry may be lost.
	for index := last; index > 0 && last-index < recent; index-- {
		if answer, has := m.session.Checks().Answer(index); has && isRequestOf(o, answer) {
			return true
		}
	}
	return false
}

// loggedRequest returns the request at an index that an answer belongs to: the committed one if it was answered, and otherwise the
// newest. It returns "" if no log holds one.
func loggedRequest(f *view.Frame, a check.Answer, index core.Index) string {
	var newest view.Entry
	for i := range f.Nodes {
		n := &f.Nodes[i]
		e, _ := n.Log.At(index)
		if e.Kind == view.KindRequest && e.ID.Term > newest.ID.Term && (a.Outcome != core.Answered || index <= n.Commit) {
			newest = e
		}
	}
	return newest.Text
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

func newReply(f *view.Frame, o check.Operation) Reply {
	r := Reply{Request: o.Request, IsRead: o.Read, Node: o.Node, Outcome: o.Outcome, Reason: o.Reason}
	if !o.Read {
		r.Request = view.RequestLabel(o.Request)
	}
	var word say.Text
	switch n, exists := f.Node(o.Node); {
	case o.Outcome == core.Refused, o.Outcome == core.Answered && o.Answer.Status == fsm.StatusError:
		word, r.Trouble = "error", true // Translators: the reply to a client's request.
	case o.Outcome == core.Answered:
		r.Word = o.Answer.String()
		return r
	case o.Outcome == core.InDoubt:
		word = "no reply" // Translators: the client will never learn what became of its request.
	case exists && n.Role == core.Leader.String() && !session.ReachesMajority(f, n):
		word, r.Trouble = "stuck", true // Translators: a client's request waits at a leader without a majority.
	default:
		word = "waits" // Translators: the client waits for the reply to its request.
	}
	r.Word = say.Shown(word)
	return r
}
