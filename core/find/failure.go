package find

import (
	"context"
	"errors"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/script"
)

// If a state machine can't take a snapshot or restart from one, the engine refuses the event. That ends the search with an
// error. The run up to that event is shrunk like any other.

// machineFails reports whether an event was refused because a state machine failed.
func machineFails(err error) bool {
	_, is := errors.AsType[*core.MachineFailure](err)
	return is
}

// failingScript returns the shortest script whose last command fails as the run with a seed does.
func (w World) failingScript(ctx context.Context, seed uint64) (string, error) {
	events := slices.Clone(w.Begin)
	var last *Run
	err := w.Play(seed, func(r *Run) bool {
		if last = r; r.Event != nil {
			events = append(events, r.Event)
		}
		return true
	})
	if last == nil || last.failed == nil {
		return "", errors.Join(errGone, err)
	}
	config, _ := w.opening(seed)
	s := shrinker{ctx: ctx, goal: func(r *Run) bool { return r.failed != nil }, machine: w.Machine}
	if err := s.shorten(config, append(events, last.failed)); err != nil {
		return "", err
	}
	lines, _ := commands(Witness{Config: s.best.config, Events: s.best.events(), machine: w.Machine})
	return script.Format(s.best.config, nil) + "\n" + strings.Join(lines, "\n") + "\n", nil
}
