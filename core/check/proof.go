package check

import (
	"slices"

	"glassraft/fsm"
)

// The search for another order changes only the end of a key's order, so in a long run it can't rule out all orders.
// This file does that in another way. It picks an anchor: an earlier request whose answer proves the key's value after
// it. Whatever the order is, the part after the anchor starts with that value, and has all answered requests that were
// called after the anchor returned. So if there is no such part, there is no order, however long the run has been.

// rulesOutAllOrders reports whether it can prove that no order explains how a request has ended.
func (j *judge) rulesOutAllOrders(ended *request) bool {
	anchor := j.anchor(ended)
	requests := j.requestsAfter(anchor, ended.command.Key)
	if len(requests) > stepsMax {
		return false
	}
	s := j.newSearch(requests, stepsMax)
	return s.extend(anchor, 0, len(requests)) == nil && !s.isCut
}

// anchor returns the last place whose request proves the key's value, and was answered before another request was
// called. If there is none, it returns the first place.
func (j *judge) anchor(later *request) *place {
	p := j.orders[later.command.Key]
	for ; p.previous != nil; p = p.previous {
		if r := j.requests.Get(p.request); r.returned < later.call && r.provesValue() {
			break
		}
	}
	return p
}

// provesValue reports whether a request's answer shows the key's value after it, whatever the value was before.
func (r *request) provesValue() bool {
	verbs := []fsm.Verb{fsm.Get, fsm.Set, fsm.Delete, fsm.CAS}
	return r.answer.Status != fsm.StatusError && slices.Contains(verbs, r.command.Verb)
}

// requestsAfter returns copies of the requests that can come after an anchor. A write that overlaps with the anchor may
// just as well come before it, so its copy has no answer, which lets the search leave it out.
func (j *judge) requestsAfter(anchor *place, key string) (list []*request) {
	var first request // Without an anchor, all requests come after the logical time 0.
	if anchor.previous != nil {
		first = j.requests.Get(anchor.request)
	}
	for at := range j.count {
		r := j.requests.Get(at)
		isCandidate := r.command.Key == key && r.operations > 0
		if !isCandidate || r.returned < first.call || r.call == first.call {
			continue
		}
		if r.call < first.returned {
			r.returned = never
		}
		if r.isAnswered() || r.isWrite() {
			list = append(list, new(r))
		}
	}
	return list
}
