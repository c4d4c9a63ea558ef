package check

import (
	"errors"
	"sort"

	"glassraft/core"
)

// StepsAsked limits the work of Judge for each key. It is enough for some thousand
// operations. If it is not, a browser still needs less than a second to use it up.
const StepsAsked = 20_000

// Verdict says whether the answers so far are linearizable.
type Verdict struct {
	// Violations has one for each key whose answers no order of the operations
	// explains, in the order of the events that broke them.
	Violations []Violation
	// Undecided is an ErrUndecided for each key that needs more than StepsAsked; nil
	// if there is none. Such a key counts as linearizable.
	Undecided error
}

// judged is the last result of Judge. It is immutable, and clones of the checker share
// it.
type judged struct {
	verdict           Verdict
	answered, refused int // number of such operations at that time
	keys              map[string]keyJudged
}

// keyJudged is the last result for one key.
type keyJudged struct {
	ending    int64 // of the last answer
	violation *Violation
	undecided error
}

// Judge says whether the answers so far are linearizable. It is Linearizable for callers
// that ask repeatedly: it looks only at the keys with new answers, and does nothing if
// there are none. It finds no violations if the machines are not fsm.KV: see JudgesAnswers.
func (c *Checker) Judge() Verdict {
	now, last := &c.clients, &c.judged
	if now.foreign || last.answered == now.answered && last.refused == now.refused {
		return last.verdict
	}
	next := judged{answered: now.answered, refused: now.refused, keys: map[string]keyJudged{}}
	var undecided []error
	for _, accesses := range now.keys() {
		key := accesses[0].command.Key
		found := keyJudged{ending: lastAnswer(accesses)}
		// A refusal says that an operation never had an effect, which may contradict
		// an older answer.
		if before, known := last.keys[key]; known && last.refused == now.refused && (before.ending == found.ending || before.violation != nil) {
			found = before
		} else {
			found.violation, found.undecided = now.judge(accesses, StepsAsked)
		}
		next.keys[key] = found
		if found.violation != nil {
			next.verdict.Violations = append(next.verdict.Violations, *found.violation)
		}
		if found.undecided != nil {
			undecided = append(undecided, found.undecided)
		}
	}
	violations := next.verdict.Violations // sort.SliceStable is in the page's program already
	sort.SliceStable(violations, func(i, j int) bool { return violations[i].Event < violations[j].Event })
	next.verdict.Undecided = errors.Join(undecided...)
	c.judged = next
	return next.verdict
}

// JudgesAnswers reports whether the checker knows what the state machines should answer, which
// is so only for fsm.KV. Otherwise it checks neither Linearizability nor the part of Exactly
// Once that is about repeated requests.
func (c *Checker) JudgesAnswers() bool { return !c.clients.foreign }

// Judged returns Judge's last verdict. It does no work, so it may not know the newest
// answers.
func (c *Checker) Judged() Verdict { return c.judged.verdict }

// everyAnswerMax is about how many answers a run has before JudgeOften skips any.
const everyAnswerMax = 1000

// JudgeOften is Judge for callers that ask after every event. Judge looks at all answers
// to a key each time, so JudgeOften skips more and more of the new answers as the run
// grows. That way all calls together cost little more than the run itself.
func (c *Checker) JudgeOften() Verdict {
	thousands := c.judged.answered / everyAnswerMax
	if news := c.clients.answered - c.judged.answered; news > 0 && news <= thousands*thousands {
		return c.Judged()
	}
	return c.Judge()
}

func lastAnswer(accesses []access) int64 {
	last := int64(0)
	for i := range accesses {
		if accesses[i].outcome == core.Answered {
			last = max(last, accesses[i].ending)
		}
	}
	return last
}
