package find_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"glassraft/core/find"
	"glassraft/fsm"
	"glassraft/tools/suite"
)

// ageing counts its requests, and has a bug from a certain count on.
type ageing struct {
	bug                  string
	from, count, applied uint64
}

func (a *ageing) has(bug string) bool { return a.bug == bug && a.count >= a.from }

func (a *ageing) Apply(index uint64, request []byte) (fsm.Response, error) {
	a.applied = index
	if string(request) != "get a" {
		a.count++
	}
	switch {
	case string(request) == "do reset":
		a.count = 0
	case a.has("Apply panics"):
		panic("worn out")
	case a.has("rejects"):
		return fsm.Response{Status: fsm.StatusError, Value: "no"}, nil
	case a.has("wraps"):
		a.count = 0
	}
	return fsm.Response{Status: fsm.StatusValue, Value: fmt.Sprint(a.count)}, nil
}

func (a *ageing) Get(key string) (string, bool) {
	if a.has("Get panics") || a.has("knows one key") && key != "a" {
		panic("worn out")
	}
	return fmt.Sprint(a.count), true
}

func (a *ageing) Snapshot() ([]byte, error) {
	switch {
	case a.has("Snapshot panics"):
		panic("worn out")
	case a.has("Snapshot fails"):
		return nil, errors.New("worn out")
	case a.has("forgets"):
		return fmt.Append(nil, 0, a.applied), nil
	}
	return fmt.Append(nil, a.count, a.applied), nil
}

func (a *ageing) Restore(snapshot []byte) error {
	_, err := fmt.Sscan(string(snapshot), &a.count, &a.applied)
	return err
}

func (a *ageing) LastApplied() uint64 { return a.applied }

func ageingWorld(bug string, from uint64) find.World {
	w := find.Usual()
	w.Machine = func() fsm.StateMachine { return &ageing{bug: bug, from: from} }
	w.Requests = []string{"count", "count", "get a"}
	w.Model = porcupine.Model{
		Init: func() any { return 0 },
		Step: func(state, input, output any) (bool, any) {
			count := state.(int)
			switch input {
			case "count":
				count++
			case "do reset":
				count = 0
			}
			return output.(fsm.Response).Value == fmt.Sprint(count), count
		},
	}
	return w
}

func never(t *testing.T, w find.World, condition string) *listener {
	test := &listener{T: t}
	find.Never(test, w, 4, condition)
	return test
}

func TestLateBugsOfAMachineAreFound(t *testing.T) {
	suite.FullOnly(t, "shrinks a long run for each bug")
	t.Parallel()
	for bug, want := range map[string]string{
		"wraps":           `doesn't allow the answer "0"`,
		"forgets":         "don't preserve the state",
		"Apply panics":    "cannot apply entry",
		"Get panics":      "panicked in Get: worn out",
		"Snapshot panics": "panicked in Snapshot: worn out",
		"Snapshot fails":  "failed in Snapshot: worn out",
	} {
		t.Run(bug, func(t *testing.T) {
			test := never(t, ageingWorld(bug, 30), failure)
			require.Contains(t, test.errors, "requests on a single node")
			require.Contains(t, test.errors, want)
			require.NotContains(t, test.logs, "#run4")
			_, text, _ := strings.Cut(test.errors, "\n\n")
			require.InDelta(t, 30, strings.Count(text, "\npropose "), 1)

			again := &listener{T: t}
			find.NeverAgain(again, ageingWorld(bug, 30), text)
			require.Contains(t, again.errors, want)
			find.NeverAgain(t, ageingWorld("", 0), text)
		})
	}
}

func TestTheWorkloadReportsOnlyFaultsThatTheConditionCovers(t *testing.T) {
	t.Parallel()
	for _, requests := range [][]string{nil, {"count"}} {
		w := ageingWorld("Apply panics", 500)
		w.Model, w.Requests = porcupine.Model{}, requests
		test := never(t, w, "violated(Log Matching) > 0 or events > 1001")
		require.Empty(t, test.errors)
		require.Contains(t, test.logs, "a fault that the condition doesn't cover")
	}
}

func TestUnevenSequencesFillWhatTheMixKeepsEmpty(t *testing.T) {
	suite.FullOnly(t, "shrinks a long run for each bug")
	t.Parallel()
	for bug, want := range map[string]string{
		"wraps":          `doesn't allow the answer "0"`,
		"forgets":        "don't preserve the state",
		"Apply panics":   "worn out",
		"Get panics":     "panicked in Get",
		"Snapshot fails": "failed in Snapshot",
	} {
		w := ageingWorld(bug, 40)
		w.Requests = []string{"do reset", "count", "get a"}
		require.Contains(t, never(t, w, failure).errors, want, bug)
	}
}

func TestEvenAShortSearchRepeatsARequest200Times(t *testing.T) {
	t.Parallel()
	w := ageingWorld("Apply panics", 200)
	w.Requests = []string{"do reset", "count", "get a"}
	require.Contains(t, never(t, w, "violated(Log Matching) > 0").logs, "worn out") // A fault that isn't covered needs no shrinking.
}

func TestAMachineThatRejectsEveryRequestFails(t *testing.T) {
	t.Parallel()
	w := ageingWorld("rejects", 0)
	w.Model = porcupine.Model{}
	require.Contains(t, never(t, w, failure).errors, "the state machine rejected every request")
}

func TestOnlyListedKeysAreRead(t *testing.T) {
	t.Parallel()
	test := never(t, ageingWorld("knows one key", 0), failure)
	require.Empty(t, test.errors)
	require.NotContains(t, test.logs, "did not judge a read")
}

func TestValueAsksTheMachine(t *testing.T) {
	t.Parallel()
	test := never(t, ageingWorld("", 0), "any.value(a) = 1")
	require.Contains(t, test.errors, "= 1 in run ")
	require.NotContains(t, test.logs, "#run4")
	require.Contains(t, never(t, ageingWorld("knows one key", 0), "any.value(b) = 1").errors, "panicked in value(b)")
	require.Contains(t, never(t, lockWorld(""), "not any.value(a) = 1").errors, "value(a) needs a method Get")
}

func TestAFindThatThePageCanShowHasALink(t *testing.T) {
	t.Parallel()
	require.Regexp(t, "(?s)doesn't have your state machine.*#run4", never(t, ageingWorld("", 0), "term > 0").logs)
}
