package check

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/fsm"
	"glassraft/tools/suite"
)

// anyAccesses draws overlapping operations on one key. Their answers match some
// order, except for a few changed ones.
func anyAccesses(t *rapid.T) []keyOperation {
	texts := rapid.SampledFrom([]string{"", "a", "b", "ab"})
	verbs := rapid.SampledFrom([]fsm.Verb{fsm.Set, fsm.Append, fsm.Append, fsm.Get, fsm.Delete, fsm.CAS})
	list := make([]keyOperation, rapid.IntRange(1, 7).Draw(t, "operations"))
	v := registerValue{}
	for i := range list {
		a := &list[i]
		a.command = fsm.Command{Verb: verbs.Draw(t, "verb"), Key: "x", Value: texts.Draw(t, "value"), Old: texts.Draw(t, "old")}
		a.operation = &operation{outcome: core.Answered, call: int64(10*i+50) - rapid.Int64Range(0, 35).Draw(t, "early")}
		a.returned = int64(10*i+50) + rapid.Int64Range(1, 35).Draw(t, "late")
		a.response, v = v.execute(a.command, new(strings.Builder))
		switch rapid.IntRange(0, 9).Draw(t, "fate") {
		case 0:
			a.response = core.Response{Status: fsm.StatusValue, Value: texts.Draw(t, "answer")}
		case 1:
			a.outcome = core.InDoubt
		}
	}
	slices.SortFunc(list, func(a, b keyOperation) int { return int(a.call - b.call) })
	for i := range list { // make all moments different
		list[i].call, list[i].returned = list[i].call*100+int64(i), list[i].returned*100+50+int64(i)
	}
	return list
}

// Leaving out the text of unseen values does not change the result of the search.
func TestUnseenValuesNeedNoText(t *testing.T) {
	t.Parallel()
	explained, all := 0, 0
	suite.Check(t, func(t *rapid.T) {
		for range 20 {
			list := anyAccesses(t)
			const moment, stepsMax = 1_000_000, 1_000_000
			exact := newRegister(list, moment, stepsMax)
			exact.exact = true
			want, decided := exact.isLinearizable(list, moment)
			require.True(t, decided)
			got, decided := newRegister(list, moment, stepsMax).isLinearizable(list, moment)
			require.True(t, decided)
			require.Equal(t, want, got)
			all++
			if got {
				explained++
			}
		}
	})
	require.Greater(t, explained, all/10)
	require.Less(t, explained, all*9/10)
}

func TestAnAppendMayFillAValueExactly(t *testing.T) {
	v := registerValue{found: true, text: strings.Repeat("a", fsm.ValueBytesMax-1)}
	for value, want := range map[string]fsm.Status{"b": fsm.StatusOK, "bc": fsm.StatusError} {
		answer, _ := v.execute(fsm.Command{Verb: fsm.Append, Value: value}, new(strings.Builder))
		require.Equal(t, want, answer.Status, value)
	}
}

// The other orders would give the same answers, and trying them takes factorial time.
func TestUnseenValuesAreWrittenOnlyInTheOrderOfTheirCalls(t *testing.T) {
	set := &keyOperation{operation: &operation{call: 5}, command: fsm.Command{Verb: fsm.Set, Value: "a"}}
	for lastCall, want := range map[int64]bool{4: true, 6: false} {
		ok, next := new(register).tryStep(registerValue{found: true, unobserved: true, lastCall: lastCall}, set, core.Response{Status: fsm.StatusOK})
		require.Equal(t, want, ok)
		require.Equal(t, registerValue{found: true, unobserved: true, lastCall: 5}, next)
	}
}
