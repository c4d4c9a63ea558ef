package requests

import (
	"cmp"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/wasm/app/session"
	"glassraft/wasm/narration/stop"
	"glassraft/wasm/picture/card"
	"glassraft/wasm/picture/table"
)

// Focus is the request that the current stop, lesson step or event is about. The zero value means that there is none.
type Focus struct {
	check.Status
	Talk Talk
}

// Talk says which arrow to draw between the client and a node: none, the request or the reply.
type Talk uint8

const (
	Silent Talk = iota
	Asks
	IsAnswered
)

// FocusOf returns the focus at the session's current position.
func FocusOf(s *session.Model, cards *card.Model) Focus {
	if description := s.Description(); description != nil {
		return focusOfStop(s, description.Stop)
	}
	since := s.Frame.Event - 1
	if mode, has := s.Mode().(table.Scoper); has && mode.TableScope().Need != nil {
		since = mode.TableScope().Since
	}
	status, exists := s.Checks().StatusOf(s.Checks().LastActive())
	isLoad := s.HidesLoad() && status.Client != 0
	if !exists || isLoad || max(status.Asked, status.Event) <= since {
		return Focus{}
	}
	if stops, current := cards.Stops(); current > 0 {
		since = s.History().Depth(stops[current-1].Event)
	}
	if s.IsPlayingFast() {
		return Focus{Status: status}
	}
	return Focus{status, talkAfter(since, &status)}
}

func focusOfStop(s *session.Model, at *stop.Stop) Focus {
	if !s.IsDescriptionCurrent() {
		return Focus{}
	}
	status, exists := s.Checks().StatusOf(requestOf(s, at.MainChange))
	switch {
	case !exists, !s.IsAtStop():
		return Focus{Status: status}
	case status.Read && status.Outcome == core.Pending:
		return Focus{status, Asks}
	case at.Previous == nil:
		return Focus{status, talkAfter(0, &status)}
	}
	return Focus{status, talkAfter(s.History().Depth(at.Previous.Event), &status)}
}

// requestOf returns the request that a change is about, or zero.
func requestOf(s *session.Model, c *stop.Change) core.HandleID {
	switch {
	case c.Request.Node != 0:
	case c.Entry != nil:
		return s.Checks().RequestIn(core.LogID{Term: core.Term(c.Entry.GetTerm()), Index: core.Index(c.Entry.GetIndex())})
	case c.Kind == stop.ConfirmsLeader, c.Kind == stop.ConfirmsRead:
		leader := cmp.Or(c.Peer, c.Node)
		startsRead := func(o *stop.Change) bool {
			isOfLeader := o.Node == leader && o.Term == c.Term
			return o.Kind == stop.StartsRead && isOfLeader && o.Read == int(c.Last)
		}
		if start := c.Earlier(startsRead); start != nil {
			return start.Request
		}
	}
	return c.Request
}

// talkAfter returns what the client last sent or received for a request, if that happened after event number since.
func talkAfter(since int, s *check.Status) Talk {
	// The client hears of a refusal only if it was immediate or the request reached a log. A node doesn't know when a
	// request that it forwarded is lost.
	isToldOfFailure := s.Outcome == core.Refused && (s.Event == s.Asked || s.HasEntry)
	isTold := s.Outcome == core.Answered || isToldOfFailure
	hasEnded := s.Event >= s.Asked
	switch {
	case isTold && hasEnded && s.Event > since:
		return IsAnswered
	case !hasEnded && s.Asked > since:
		return Asks
	}
	return Silent
}
