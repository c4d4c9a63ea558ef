package find_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/find"
	"glassraft/fsm"
)

// retriedAdder returns a world without a model, whose State includes the applied index.
func retriedAdder(hasSessions bool) find.World {
	w := find.Usual()
	w.Machine = func() fsm.StateMachine { return &adder{hasSessions: hasSessions} }
	w.State = func(m fsm.StateMachine) string { return fmt.Sprint(m.(*adder).sum, m.LastApplied()) }
	w.Requests, w.Retries = []string{"add"}, true
	return w
}

const takesEffectAgain = "A retry takes effect again"

func TestARetryMustNotTakeEffectAgainEvenIfItsAnswerIsTheSame(t *testing.T) {
	t.Parallel()
	const condition = "violated(Exactly Once) > 0"
	find.Never(t, retriedAdder(true), 3, condition)
	text := printedScript(t, retriedAdder(false), 3, condition)
	require.Contains(t, text, takesEffectAgain)
	require.Equal(t, 2, strings.Count(text, "\npropose "), text)
	require.Contains(t, againErrors(t, retriedAdder(false), text), takesEffectAgain)
	find.NeverAgain(t, retriedAdder(true), text)

	stateless := retriedAdder(false)
	stateless.State = nil
	require.Contains(t, againErrors(t, stateless, text), "set World.State")
}

func TestTheEffectOfARetryShowsLater(t *testing.T) {
	t.Parallel()
	harmless := slices.Repeat([]string{"@b/1 sum"}, 30)
	for name, requests := range map[string][]string{
		"at the end":         {"@a/1 add", "@a/1 add"},
		"after a late retry": {"@a/1 add", "@a/2 add", "@a/1 add", "@b/1 add"},
		"after many retries": append(harmless, "@a/1 add", "@a/1 add", "add"),
	} {
		require.Contains(t, againErrors(t, retriedAdder(false), proposals(requests...)), takesEffectAgain, name)
		require.Empty(t, againErrors(t, retriedAdder(true), proposals(requests...)), name)
	}
}

func TestAnAnswerShowsTheEffectOfARetryWithoutState(t *testing.T) {
	t.Parallel()
	w := retriedAdder(false)
	w.State = nil
	require.Contains(t, againErrors(t, w, proposals("@a/1 add", "@a/1 add", "@a/2 sum")), takesEffectAgain)

	overwritten := proposals("@a/1 set x 1", "@b/1 set x 2", "@a/1 set x 1") + "read 1 x\nstabilize\n"
	w.Machine = func() fsm.StateMachine { return sessionless{fsm.NewKV()} }
	require.Contains(t, againErrors(t, w, overwritten), takesEffectAgain)
	w.Machine = func() fsm.StateMachine { return &store{KV: fsm.NewKV()} }
	require.Empty(t, againErrors(t, w, overwritten))
}

// Repeating the retry's command as a new request would hide this effect.
func TestStateShowsARetryThatUndoesAnotherWrite(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	w.Retries, w.State = true, func(m fsm.StateMachine) string {
		value, _ := m.(interface{ Get(string) (string, bool) }).Get("x")
		return fmt.Sprint(value, " at ", m.LastApplied())
	}
	overwritten := proposals("@a/1 set x 1", "@b/1 set x 2", "@a/1 set x 1")
	w.Machine = func() fsm.StateMachine { return sessionless{fsm.NewKV()} }
	require.Contains(t, againErrors(t, w, overwritten), takesEffectAgain)
	w.Machine = func() fsm.StateMachine { return &store{KV: fsm.NewKV()} }
	require.Empty(t, againErrors(t, w, overwritten))
}
