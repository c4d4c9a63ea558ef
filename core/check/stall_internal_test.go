package check

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/fsm"
)

// stalled is a checker whose key x is undecided, because a read follows many overlapping appends.
type stalled struct{ *Checker }

func newStalled(t *testing.T, before ...string) stalled {
	s := stalled{New()}
	for _, request := range before {
		s.call(request)
	}
	first := s.history.count
	for letter := 'a'; letter < 'u'; letter++ {
		s.call("append x " + string(letter))
	}
	for at := first; at < s.history.count; at++ {
		s.answer(at, "")
	}
	s.answer(s.call("get x"), "zz")
	s.answer(s.call("set x 1"), "")
	require.ErrorIs(t, s.Judge().Undecided, ErrUndecided)
	require.NotNil(t, s.stall())
	return s
}

func (s stalled) stall() *stall { return s.judge.searchAll["x"].stall }

func (s stalled) call(request string) (at int) {
	s.history.recordCall(&operation{id: operationID{node: 1, number: uint32(s.history.count)}, request: request})
	return s.history.count - 1
}

func (s stalled) end(at int, result core.Result) {
	s.history.recordReturn(operationID{node: 1, number: uint32(at)}, result, 1)
}

// answer answers with a value, or with "ok" if that is empty.
func (s stalled) answer(at int, value string) {
	response := fsm.Response{Status: fsm.StatusValue, Value: value}
	if value == "" {
		response.Status = fsm.StatusOK
	}
	s.end(at, core.Result{Outcome: core.Answered, Response: response})
}

func (s stalled) requireVerdictOfASearch(t *testing.T) {
	violations, undecided := s.Linearizable(StepsAsked)
	require.Equal(t, violations, s.Judge().Violations)
	require.Equal(t, fmt.Sprint(undecided), fmt.Sprint(s.Judge().Undecided))
}

// It is not parallel, because it counts allocations, of which a search makes several in each step.
func TestAStalledKeyIsCountedButNotSearchedAgain(t *testing.T) {
	s, random := newStalled(t), rand.New(rand.NewPCG(1, 0))
	allocations := testing.AllocsPerRun(200, func() {
		at := s.call([]string{"set x 1", "append x 1", "cas x 1 1", "get x"}[random.IntN(4)])
		s.end(at, core.Result{Outcome: []core.Outcome{core.Answered, core.Refused, core.InDoubt}[random.IntN(3)]})
		s.call("set x 2")
		s.answer(s.call("get x"), "1")
		s.Judge()
	})
	require.Less(t, allocations, StepsAsked/20.0)
	s.requireVerdictOfASearch(t)
}

func TestAStalledKeyIsSearchedAgainIfThatMayDecideIt(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		before string
		after  func(stalled)
	}{
		"an early operation is answered": {"get x", func(s stalled) { s.answer(0, "never written") }},
		"an early operation is retried":  {"@u/1 get x", func(s stalled) { s.answer(s.call("@u/1 get x"), "never written") }},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newStalled(t, row.before)
			row.after(s)
			changes := s.judge.clone()
			require.Nil(t, s.stall().after(&s.history, changes.collectChanges(&s.history)["x"]))
			s.requireVerdictOfASearch(t)
		})
	}
}

func TestAStallEndsIfItsEvidenceChanges(t *testing.T) {
	t.Parallel()
	notFound := core.Result{Outcome: core.Answered, Response: fsm.Response{Status: fsm.StatusNotFound}}
	for name, change := range map[string]func(stalled, *stall){
		"the key is missing": func(s stalled, _ *stall) { s.end(s.call("get x"), notFound) },
		"a delete succeeds":  func(s stalled, _ *stall) { s.answer(s.call("delete x"), "") },
		"a value may be too long": func(s stalled, found *stall) {
			found.evidence.lengthMax = fsm.ValueBytesMax
			s.call("append x 1")
		},
		"a value is observed": func(s stalled, found *stall) {
			found.unobserved = []string{"ab"}
			s.answer(s.call("get x"), "abc")
		},
		"the only cas of a value is refused": func(s stalled, found *stall) {
			at := s.call("cas x ab 1")
			found.witnesses = findWitnesses(s.history.keyOperations(), s.history.clock)
			s.end(at, core.Result{Outcome: core.Refused})
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newStalled(t)
			change(s, s.stall())
			require.Nil(t, s.stall().after(&s.history, s.judge.collectChanges(&s.history)["x"]))
		})
	}
}

func TestAHopelessSearchIsNotRepeatedForAnOldValue(t *testing.T) {
	t.Parallel()
	s := newStalled(t)
	s.answer(s.call("get x"), "a")
	judge := s.judge.clone()
	require.NotNil(t, s.stall().after(&s.history, judge.collectChanges(&s.history)["x"]))
	s.requireVerdictOfASearch(t)
}
