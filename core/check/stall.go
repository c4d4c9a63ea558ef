package check

import (
	"maps"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/fsm"
)

// The search for an order is deterministic, and works through a key's history from its beginning. If it runs out of
// steps before it reaches the latest operations, then a longer history makes it take exactly the same steps, and run
// out again. A stall records what those steps depended on, so that Judge searches again only if the result may differ.

// stepsHopeless is the number of steps beyond which a search is not repeated merely because an old value has been
// observed again. That happens all the time if values repeat. It takes away some of the register's pruning, so it
// usually adds steps, and can save only the few in which two states of the search become equal. The margin is a
// heuristic: in principle, a key could stay undecided although a new search would just decide it.
const stepsHopeless = StepsAsked * 5 / 4

// stall describes a search of a key's whole history that ran out of steps. Clones of a Checker share its slices.
type stall struct {
	horizon    int64    // the search tried no operation that was called at this time or later
	evidence   evidence // that of the search's register, with lengthMax kept up to date
	unobserved []string // the values that the search found to be unobserved; nil if it is hopeless
	witnesses  []uint64 // the pending operations whose refusal would withdraw evidence or an observed value
	count      operationCount
}

// newStall returns the stall of a register whose search has run out of steps, or nil if any new answer may change the
// result. attempts are all operations on the key, and operations are those that were searched.
func newStall(r *register, attempts, operations []keyOperation, clock int64) *stall {
	untried := firstUntried(r, operations)
	if untried < 0 || hasPendingRetry(attempts) {
		return nil
	}
	s := &stall{evidence: r.evidence, witnesses: findWitnesses(operations, clock), count: countOperations(operations)}
	longer := newRegister(operations, clock, stepsHopeless)
	if _, decided := longer.isLinearizable(operations, clock); !decided && firstUntried(longer, operations) >= 0 {
		s.horizon = operations[firstUntried(longer, operations)].call
		return s
	}
	for _, a := range operations[:untried] {
		if a.outcome != core.Answered {
			r.mayExplainAnswer(a.command) // This records the value of a write that the search left out.
		}
	}
	s.horizon, s.unobserved = operations[untried].call, slices.Collect(maps.Keys(r.unobserved))
	return s
}

// firstUntried returns the index of the first answered operation that a register's search never got to, or -1.
func firstUntried(r *register, operations []keyOperation) int {
	return slices.IndexFunc(operations, func(a keyOperation) bool { return a.call > r.reach && a.outcome == core.Answered })
}

// findWitnesses returns the indexes of the pending operations that reveal something that no ended operation does.
func findWitnesses(operations []keyOperation, clock int64) (witnesses []uint64) {
	isPending := func(a keyOperation) bool { return a.outcome == core.Pending }
	ended := newRegister(slices.DeleteFunc(slices.Clone(operations), isPending), clock, 0)
	for _, a := range operations {
		addsAppend := a.command.Verb == fsm.Append && !ended.hasAppends
		addsValue := a.command.Verb == fsm.CAS && !ended.isObserved(a.command.Old)
		if isPending(a) && (addsAppend || addsValue) {
			witnesses = append(witnesses, a.at)
		}
	}
	return witnesses
}

// hasPendingRetry reports whether a pending operation shares its session key with another. Its answer may then count
// for an earlier operation (see mergeRetries).
func hasPendingRetry(attempts []keyOperation) bool {
	uses := map[sessionKey]int{}
	for _, a := range attempts {
		uses[a.session]++
	}
	return slices.ContainsFunc(attempts, func(a keyOperation) bool {
		return a.outcome == core.Pending && a.session != (sessionKey{}) && uses[a.session] > 1
	})
}

// after returns the stall after some changes to its key, or nil if a new search may have another result.
func (s stall) after(h *callHistory, n *keyChanges) *stall {
	if n.retried {
		return nil
	}
	wasTooLong := s.evidence.mayBeTooLong()
	for _, a := range h.parseAll(n.called) {
		if s.isNews(&a, h.clock) {
			return nil
		}
		s.evidence.lengthMax += len(a.command.Value)
		if a.command.Verb != fsm.Get {
			s.count.all++
			s.count.inDoubt++
		}
	}
	for _, a := range h.parseAll(n.ended) {
		losesWitness := a.outcome == core.Refused && slices.Contains(s.witnesses, a.at)
		if a.call < s.horizon || s.isNews(&a, h.clock) || losesWitness {
			return nil
		}
		switch isRead := a.command.Verb == fsm.Get; {
		case isRead && a.outcome == core.Answered:
			s.count.all++
		case isRead:
		case a.outcome == core.Answered:
			s.count.inDoubt--
		default:
			s.count.all--
			s.count.inDoubt--
			s.evidence.lengthMax -= len(a.command.Value)
		}
	}
	if s.evidence.mayBeTooLong() != wasTooLong {
		return nil
	}
	return &s
}

// isNews reports whether an operation reveals something that the search assumed to be unknown.
func (s *stall) isNews(a *keyOperation, clock int64) bool {
	e := s.evidence
	observed := e.add(a, clock, nil)
	e.lengthMax = s.evidence.lengthMax
	return e != s.evidence || slices.ContainsFunc(observed, func(value string) bool {
		return slices.ContainsFunc(s.unobserved, func(prefix string) bool { return strings.HasPrefix(value, prefix) })
	})
}
