package check

import (
	"errors"
	"fmt"
	"sort"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/fsm"
)

// ErrUndecided means that it would take more steps than allowed to decide whether a history is
// linearizable. The problem is NP-complete (Gibbons and Korach 1997).
var ErrUndecided = errors.New(say.Text("linearizability not decided"))

// StepsUsual is a default for the parameter stepsMax of Linearizable: enough for a run of
// ordinary length, and about a second of work.
const StepsUsual = 250_000

// alternativesMax is the maximum number of alternative answers that a violation lists.
const alternativesMax = 3

// Linearizable checks, for each key, whether some order of the operations explains the answers
// so far. It covers simulated clients and manual requests. It returns a violation for each key
// without such an order, sorted by event. Refused
// operations must have no effect. Operations that are pending or in doubt may take effect at any
// time after their call, or never.
//
// stepsMax limits the work for each key: how often the search tries an operation at a position in
// an order. It counts work and not time, so the same run always has the same result. Linearizable
// joins an ErrUndecided into its error for each key that needs more steps, and still checks the
// other keys.
//
// The porcupine library does the search in its own goroutine. Linearizable waits for it, one key at a time, so nothing
// runs concurrently.
func (c *Checker) Linearizable(stepsMax int) ([]Violation, error) {
	verdict := c.history.checkAll(stepsMax)
	return verdict.Violations, verdict.Undecided
}

// checkAll checks the whole history of each key.
func (h *callHistory) checkAll(stepsMax int) Verdict {
	keys := map[string]keyVerdict{}
	for _, operations := range h.groupByKey() {
		if ok, decided := newRegister(operations, h.clock, stepsMax).isLinearizable(operations, h.clock); !ok {
			keys[operations[0].command.Key] = explainFailure(operations, decided, stepsMax)
		}
	}
	return summarise(keys)
}

// explainFailure returns the verdict for a key after the search for an order of its operations has failed: a violation
// if the search has tried all orders, or else an ErrUndecided.
func explainFailure(operations []keyOperation, decided bool, stepsMax int) keyVerdict {
	if !decided {
		return keyVerdict{undecided: undecidedError(operations[0].command.Key, countOperations(operations), stepsMax), firstCall: operations[0].call}
	}
	return keyVerdict{violation: new(firstViolation(operations, stepsMax)), firstCall: operations[0].call}
}

// undecidedError returns the ErrUndecided for one key.
func undecidedError(key string, count operationCount, stepsMax int) error {
	detail := say.Fill("key {name}: {count} operations, {doubtful} of them in doubt, need more than {limit} steps", strconv.Quote(key), count.all, count.inDoubt, stepsMax)
	return say.Error("{name}: {value}", ErrUndecided, detail)
}

// operationCount is the number of operations in a search, and of those among them that have no answer.
type operationCount struct{ all, inDoubt int }

func countOperations(operations []keyOperation) operationCount {
	count := operationCount{all: len(operations)}
	for i := range operations {
		if operations[i].outcome != core.Answered {
			count.inDoubt++
		}
	}
	return count
}

// firstViolation returns the violation for the first answer that no order explains. A binary search finds that answer,
// because if no order explains the answers up to some time, no order explains them up to a later time either.
func firstViolation(operations []keyOperation, stepsMax int) Violation {
	var answered []*keyOperation
	for i := range operations {
		if a := &operations[i]; a.outcome == core.Answered {
			answered = append(answered, a)
		}
	}
	sort.Slice(answered, func(i, j int) bool { return answered[i].returned < answered[j].returned })
	low, high := 0, len(answered)-1 // Invariant: no order explains the answers up to high
	for low < high {
		middle := (low + high) / 2
		moment := answered[middle].returned
		if ok, decided := newRegister(operations, moment, stepsMax).isLinearizable(operations, moment); ok || !decided {
			low = middle + 1
		} else {
			high = middle
		}
	}
	first := answered[high]
	reason := say.Fill("{operation} returned {answer}, but no order of the operations on {key} explains that", first.String(), answerValue(first.response), say.Verbatim(first.command.Key))
	if possible := possibleAnswers(operations, first, stepsMax); len(possible) > 0 {
		answers := possible[0]
		for _, other := range possible[1:] {
			answers = say.Fill("{items} or {last}", answers, other)
		}
		reason = say.Fill("{reason}: it could only return {answers}", reason, answers)
	}
	return Violation{
		Property: Linearizability,
		Event:    first.event,
		Nodes:    []core.NodeID{first.node},
		Reason:   say.Fill("{text}.", reason),
	}
}

// answerValue converts a response to an argument for say.Fill. A stored value is the user's own text, so it is marked
// as verbatim and is not translated.
func answerValue(r core.Response) any {
	if r.Status == fsm.StatusValue {
		return say.Verbatim(r.String())
	}
	return r.String()
}

// String returns "c2's read of x" or `c2's "append x 5"`; for a manual request, "The read of x at
// S2".
func (a *keyOperation) String() string {
	switch manual := a.id.client == 0; {
	case manual && a.read:
		return say.Fill("The read of {key} at {node}", say.Verbatim(a.request), a.node)
	case manual:
		return say.Fill("The request {request} at {node}", fmt.Sprintf("%q", a.command), a.node)
	case a.read:
		return say.Fill("{client}'s read of {key}", a.id.client, say.Verbatim(a.request))
	}
	return say.Fill("{client}'s {request}", a.id.client, fmt.Sprintf("%q", a.command))
}

// possibleAnswers returns the answers that an operation could have had instead; nil if there are
// too many to list, or if the search takes too long.
func possibleAnswers(operations []keyOperation, a *keyOperation, stepsMax int) []any {
	var answers []any
	r := newRegister(operations, a.returned, stepsMax)
	r.wildcard = a
	for {
		ok, decided := r.isLinearizable(operations, a.returned)
		switch {
		case !decided || ok && len(answers) == alternativesMax:
			return nil
		case !ok:
			return answers
		}
		r.excluded = append(r.excluded, r.wildcardAnswer)
		answers = append(answers, answerValue(r.wildcardAnswer))
	}
}
