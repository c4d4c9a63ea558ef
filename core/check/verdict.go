package check

import (
	"errors"
	"sort"

	"glassraft/core"
)

// StepsAsked is the number of search steps that Judge allows for each key. It is enough for
// a few thousand operations, and takes a browser less than a second.
const StepsAsked = 20_000

// Verdict is the result of a linearizability check.
type Verdict struct {
	// Violations has one element for each key whose history is not linearizable, sorted by
	// event.
	Violations []Violation
	// Undecided joins one ErrUndecided for each key that needs more than StepsAsked steps; it
	// is nil if no key does. Such a key counts as linearizable.
	Undecided error
}

// verdictCache caches the last result of Judge. It is immutable, and clones of the checker share
// it.
type verdictCache struct {
	verdict           Verdict
	answered, refused int // number of answered and of refused operations when the verdict was computed
	keys              map[string]keyVerdict
}

// keyVerdict is the cached result of the linearizability check for one key.
type keyVerdict struct {
	lastAnswer int64 // logical time of the last answer
	violation  *Violation
	undecided  error
}

// Judge checks whether the answers so far are linearizable. It is an incremental
// Linearizable, for callers that ask repeatedly: it checks only the keys with new answers,
// and does nothing if there are none. It finds no violations if the machines are not
// fsm.KV: see JudgesAnswers.
func (c *Checker) Judge() Verdict {
	history, last := &c.history, &c.verdictCache
	if history.customMachine || last.answered == history.answered && last.refused == history.refused {
		return last.verdict
	}
	next := verdictCache{answered: history.answered, refused: history.refused, keys: map[string]keyVerdict{}}
	var undecided []error
	for _, operations := range history.groupByKey() {
		key := operations[0].command.Key
		found := keyVerdict{lastAnswer: lastAnswerTime(operations)}
		// Check again after a new refusal: it proves that an operation had no effect, which may
		// contradict an earlier answer.
		if before, known := last.keys[key]; known && last.refused == history.refused && (before.lastAnswer == found.lastAnswer || before.violation != nil) {
			found = before
		} else {
			found.violation, found.undecided = history.checkKey(operations, StepsAsked)
		}
		next.keys[key] = found
		if found.violation != nil {
			next.verdict.Violations = append(next.verdict.Violations, *found.violation)
		}
		if found.undecided != nil {
			undecided = append(undecided, found.undecided)
		}
	}
	violations := next.verdict.Violations // sorted with package sort, because package slices would enlarge the WebAssembly binary
	sort.SliceStable(violations, func(i, j int) bool { return violations[i].Event < violations[j].Event })
	next.verdict.Undecided = errors.Join(undecided...)
	c.verdictCache = next
	return next.verdict
}

// JudgesAnswers reports whether the checker knows what the state machines should answer, which
// it does only for fsm.KV. Otherwise it checks neither Linearizability nor the part of Exactly
// Once that is about repeated requests.
func (c *Checker) JudgesAnswers() bool { return !c.history.customMachine }

// Judged returns the cached result of the last Judge. It does no work, so it may not cover
// the newest answers.
func (c *Checker) Judged() Verdict { return c.verdictCache.verdict }

// throttleThreshold is roughly the number of answers after which JudgeOften starts to skip checks.
const throttleThreshold = 1000

// JudgeOften is a throttled Judge, for callers that ask after every event. Judge looks at
// all answers for a key each time, so JudgeOften skips more and more checks as the run
// grows. That way all calls together cost little more than the run itself.
func (c *Checker) JudgeOften() Verdict {
	thousands := c.verdictCache.answered / throttleThreshold
	if unchecked := c.history.answered - c.verdictCache.answered; unchecked > 0 && unchecked <= thousands*thousands {
		return c.Judged()
	}
	return c.Judge()
}

func lastAnswerTime(operations []keyOperation) int64 {
	last := int64(0)
	for i := range operations {
		if operations[i].outcome == core.Answered {
			last = max(last, operations[i].returned)
		}
	}
	return last
}
