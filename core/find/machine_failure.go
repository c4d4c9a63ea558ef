package find

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/script"
)

// If a state machine can't take a snapshot or restart from one, the cluster refuses the event, which ends the search
// with an error. The run up to that event can be shrunk like a run that reaches a goal.

// machineFailure returns the state machine's failure that err wraps, or nil.
func machineFailure(err error) *core.MachineFailure {
	failure, _ := errors.AsType[*core.MachineFailure](err)
	return failure
}

// failingScript shrinks the run with the given seed, in which a state machine failed. It returns a script
// whose last command makes the same method of the machine fail.
func (w World) failingScript(ctx context.Context, seed uint64) (string, error) {
	events, last, err := w.replayEvents(Found{Seed: seed, Events: math.MaxInt}, nil)
	if last == nil || last.refused == nil {
		return "", errors.Join(errNotReproducible, err)
	}
	config, _ := w.setup(seed)
	fails := func(r *Run) bool { return r.failure != nil && r.failure.Method == last.failure.Method }
	s := shrinker{ctx: ctx, goal: fails, machine: w.machine()}
	if err := s.minimise(config, slices.Concat(w.Begin, events, []core.Event{last.refused})); err != nil {
		return "", err
	}
	lines, _ := commandLines(Witness{Config: s.best.config, Events: s.best.events(), machine: w.machine()})
	return script.Format(s.best.config, nil) + "\n" + strings.Join(lines, "\n") + "\n", nil
}
