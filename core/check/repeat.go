package check

import "glassraft/fsm"

// If the network duplicates a forwarded write that has no session, the log has it twice, and the state machines execute
// both copies. The key's order has the write only once, because that is what its client asked for. So the state machines
// may then have values that the order doesn't have. This file follows those values, so that a violation blames the
// repeated write if, and only if, the answer came from one of them.

// actualValue is a value that a key has had in the state machines. Those of one key form a list, which is linked
// backwards and never changes. It skips the times at which the state machines go on agreeing with the order.
type actualValue struct {
	previous *actualValue
	value    fsm.Value
	since    int64  // the logical time at which the key got the value
	differs  bool   // the order had another value at that time
	repeated uint64 // if so, the repeated write that is the reason, as an index in judge.requests
}

// followActualValue records the value that a write has given its key, unless it is known to be the order's value.
// before is the order's value before the write.
func (j *judge) followActualValue(r *request, before fsm.Value, isRepeat bool, now int64) {
	key := r.command.Key
	next := actualValue{previous: j.actualValues[key], since: now}
	if latest := next.previous; latest != nil && latest.differs {
		before, next.repeated = latest.value, latest.repeated
	} else if !isRepeat {
		return
	}
	_, next.value = j.execute(before, r)
	if isRepeat && next.value != before {
		next.repeated = r.first
	}
	next.differs = next.value != j.orders[key].value
	j.actualValues[key] = new(next)
}

// repeatedWrite returns the write whose second execution explains a request's answer, or nil.
func (j *judge) repeatedWrite(r *request) *request {
	for v := j.actualValues[r.command.Key]; v != nil && r.isAnswered(); v = v.previous {
		if response, _ := j.execute(v.value, r); v.differs && response == r.answer {
			return j.requests.At(v.repeated)
		}
		if v.since < r.call { // The request can't have seen an older value.
			break
		}
	}
	return nil
}
