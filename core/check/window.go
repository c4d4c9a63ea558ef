package check

import (
	"slices"

	"glassraft/core"
	"glassraft/fsm"
)

// Judge doesn't search a key's whole history each time. Once it has an order that explains the answers, it fixes the
// beginning of that order, and keeps only the value after it and the remaining operations. An order of those, from
// that value, continues the fixed one, because an operation that returns later may come after all that are fixed.
//
// So a window can prove that a history is linearizable, but never that it isn't, because another beginning might do.
// If no order of the window explains the answers, Judge searches the whole history of the key.

// windowOperationsMin is the number of latest operations whose order stays open, so that a read can still tell in which
// order some concurrent writes took effect. It affects only the speed.
const windowOperationsMin = 12

// window is the part of a key's history whose order is still open. The zero value is the history of a new key. Clones
// of a checker share recent, so it is never modified.
type window struct {
	value   registerValue // after the operations whose order is fixed
	recent  []uint64      // the other operations, as ascending indexes in callHistory.operations
	partial bool          // true if recent lacks some of the key's operations
}

// contains reports whether the operation with an index is in the window.
func (w window) contains(at uint64) bool {
	_, found := slices.BinarySearch(w.recent, at)
	return found
}

// search looks for an order of the window's operations. If there is one, it also returns the window that remains.
func (w window) search(h *callHistory) (rest window, ok, decided bool) {
	attempts := h.parseAll(w.recent)
	requests := mergeRetries(withoutRefused(attempts))
	operations := slices.DeleteFunc(slices.Clone(requests), keyOperation.isUnansweredRead)
	r := newRegisterFrom(w.value, operations, h.clock, StepsAsked)
	ok, decided = r.isLinearizable(operations, h.clock)
	if ok {
		rest = w.shrink(attempts, requests, r.order)
	}
	return rest, ok, decided
}

// shrink returns the window without its old operations: it fixes the order of those that took effect, and assumes
// that those in doubt never will. requests are the attempts after mergeRetries, and order explains their answers.
func (w window) shrink(attempts, requests []keyOperation, order []*keyOperation) window {
	keep := windowOperationsMin
	for _, a := range attempts {
		if a.outcome == core.Pending {
			keep += 2 // the more operations overlap, the later their order shows
		}
	}
	if len(attempts) <= keep {
		return w
	}
	keepFrom := attempts[len(attempts)-keep].call
	rest, dropped := window{value: w.value, partial: true}, map[requestID]bool{}
	for _, a := range order {
		if a == nil || a.call >= keepFrom {
			break
		}
		if a.outcome != core.Answered || a.response.Status != fsm.StatusError {
			_, rest.value = rest.value.execute(a.command)
		}
		dropped[a.requestID()] = true
	}
	for _, a := range requests {
		if a.outcome == core.InDoubt && a.returned < keepFrom {
			dropped[a.requestID()] = true
		}
	}
	for _, a := range attempts {
		wasRefused := a.outcome == core.Refused && a.call < keepFrom
		if !wasRefused && !dropped[a.requestID()] {
			rest.recent = append(rest.recent, a.at)
		}
	}
	return rest
}

// requestID is the same for all attempts of a request, which enter and leave a window together.
type requestID struct {
	session sessionKey
	call    int64 // 0 if there is a session
}

func (a *keyOperation) requestID() requestID {
	if a.session != (sessionKey{}) {
		return requestID{session: a.session}
	}
	return requestID{call: a.call}
}
