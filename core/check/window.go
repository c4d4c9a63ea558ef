package check

import (
	"math"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/fsm"
)

// Judge doesn't search a key's whole history each time. Once it has found an order that explains the answers, it
// freezes the beginning of that order. It keeps only a window: the key's value after the frozen operations, and the
// operations that are not frozen. Any valid order of the window, starting from that value, extends the frozen order.
// This respects real time, because an operation that returns later is allowed to come after all the frozen ones.
//
// So a window can prove that a history is linearizable. It can never prove the opposite, because a different beginning
// might have worked. If no order of the window explains the answers, Judge searches the key's whole history.

// windowOperationsMin is the minimum number of recent operations that stay unfrozen, because a later read may reveal
// the order in which concurrent writes took effect. It affects only the speed.
const windowOperationsMin = 12

// window is the part of a key's history whose order is not frozen. The zero value is the history of a new key. Clones
// of a Checker share the recent slice, so it must not be modified.
type window struct {
	value   registerValue // the value after the frozen operations
	recent  []uint64      // the other operations, as ascending indexes in callHistory.operations
	partial bool          // true if recent lacks some of the key's operations
}

func (w window) contains(at uint64) bool {
	_, found := slices.BinarySearch(w.recent, at)
	return found
}

// search looks for an order of the window's operations. If there is one, it returns the window that remains. Otherwise
// it returns the key's verdict, unless the window is partial.
func (w window) search(h *callHistory) (rest window, found keyVerdict, ok bool) {
	attempts := h.parseAll(w.recent)
	requests := mergeRetries(withoutRefused(attempts))
	operations := slices.DeleteFunc(slices.Clone(requests), keyOperation.isUnansweredRead)
	r := newRegisterFrom(w.value, operations, h.clock, StepsAsked)
	if !w.partial {
		r.unobserved = map[string]bool{}
	}
	ok, decided := r.isLinearizable(operations, h.clock)
	switch {
	case ok:
		rest = w.shrink(attempts, requests, r.order)
	case !w.partial:
		found = explainFailure(operations, decided, StepsAsked)
		if !decided {
			found.stall = newStall(r, attempts, operations, h.clock)
		}
	}
	return rest, found, ok
}

// shrink returns the window without its old operations. It freezes the old operations that took effect, and assumes
// that the old ones in doubt never will. attempts are all the operations in the window, requests are the same after
// mergeRetries, and order is the order that the search found.
func (w window) shrink(attempts, requests []keyOperation, order []*keyOperation) window {
	keepFrom, ok := firstKeptCall(attempts)
	if !ok {
		return w
	}
	var appended strings.Builder
	rest, dropped := window{value: w.value, partial: true}, map[requestID]bool{}
	for _, a := range order {
		if a == nil || a.call >= keepFrom {
			break
		}
		if a.outcome != core.Answered || a.response.Status != fsm.StatusError {
			_, rest.value = rest.value.execute(a.command, &appended)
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

// firstKeptCall returns the call time from which a window's operations stay unfrozen, or false if all of them do.
func firstKeptCall(attempts []keyOperation) (int64, bool) {
	if hasFinalOrder(attempts) {
		return math.MaxInt64, true
	}
	keep := windowOperationsMin
	for _, a := range attempts {
		if a.outcome == core.Pending {
			keep += 2 // with more concurrency, it takes longer for answers to reveal the order
		}
	}
	if len(attempts) <= keep {
		return 0, false
	}
	return attempts[len(attempts)-keep].call, true
}

// hasFinalOrder reports whether each operation was answered before the next was called, and none can be retried.
func hasFinalOrder(attempts []keyOperation) bool {
	var returned int64
	for _, a := range attempts {
		if a.outcome != core.Answered || a.call < returned || a.session != (sessionKey{}) {
			return false
		}
		returned = a.returned
	}
	return true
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
