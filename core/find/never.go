package find

import (
	"context"

	"glassraft/core/script"
)

// T is what Never needs of a *testing.T.
type T interface {
	Helper()
	Context() context.Context
	Logf(format string, args ...any)
	Errorf(format string, args ...any)
}

// Never reports an error if a condition ever holds in the first runs of a world. The error has the
// run as a script, as short as possible. If a state machine fails in Snapshot or Restore, the error
// includes a script, too. Never logs what happened in the runs, because a test proves little if
// nothing did, and which checks were off or undecided: with a state machine of your own, nobody
// checks that its answers are linearizable.
//
// If the library panics, its node only goes down, which breaks no guarantee. To catch that too, use
// the condition "not safe or any.panic != none".
func Never(t T, w World, runs int, condition string) {
	t.Helper()
	c, err := script.ParseCondition(condition)
	if err != nil {
		t.Errorf("%s: %v", condition, err)
		return
	}
	goal := When(c)
	result, err := Search{World: w, Goals: []Goal{goal}, Runs: runs}.Run(t.Context(), Result{})
	if failureIn(err) != nil {
		seed := uint64(result.Done) + 1 // All runs before the one that failed are done.
		if text, shrinkErr := w.failingScript(t.Context(), seed); shrinkErr == nil {
			t.Errorf("%v\nThe same, as short as possible. Its last command fails:\n\n%s", err, text)
			return
		}
	}
	if err != nil {
		t.Errorf("%v", err)
		return
	}
	t.Logf("%d runs with %d events\n%v", result.Runs, result.Events, result.Coverage)
	for _, gap := range result.Gaps() {
		t.Logf("note: %v", gap)
	}
	if result.Found[0].Seed == 0 {
		return
	}
	witness, err := w.Shrink(goal, result.Found[0])
	if err != nil {
		t.Errorf("run %d: %v: %v", result.Found[0].Seed, c, err)
		return
	}
	t.Errorf("%v in run %d. The same, as short as possible:\n\n%s", c, witness.Seed, witness.Script(c))
}
