package find

import (
	"context"
	"errors"
	"slices"

	"glassraft/core"
	"glassraft/core/internal/machine"
	"glassraft/core/recovery"
)

// Witness is the simplest run that was found for a goal.
type Witness struct {
	Seed   uint64 // the seed of the run that the search found
	Before int    // the number of events before shrinking
	Config core.Config
	Events []core.Event

	machine  *machine.Spec
	symptom  symptom // the failure that shrinking has preserved
	shortest bool    // there is no shorter run, so the script has exactly these events

	quickPhase *recovery.Healing // set while a script is shortened; see recoveryCheck
}

// errNotReproducible is returned if a run does not reach its goal when it is replayed.
var errNotReproducible = errors.New("the run does not reach the goal again: its state machine or its goal is not deterministic")

// Shrink minimises a run that a search has found. The result still reaches the goal. If the goal holds because of a
// failure, the result fails in the same way: it violates the same property or single-step rule, panics with the same
// message apart from numbers, or is stuck at the same requirement of the recovery check. Unless the original run did
// so, it doesn't hit a known fault, or violate linearizability merely by duplicating a request without a session.
//
// With World.Vary, the result may come from another run that reaches the goal in the same way and shrinks further. A
// long run can take minutes; ShrinkContext can be cancelled.
func (w World) Shrink(goal Goal, found Found) (Witness, error) {
	return w.ShrinkContext(context.Background(), goal, found, nil)
}

// ShrinkContext is like Shrink until ctx is cancelled, which is not an error: then it returns the
// simplest run so far. progress is called with the number of events of each simpler run, and may
// be nil.
func (w World) ShrinkContext(ctx context.Context, goal Goal, found Found, progress func(events int)) (Witness, error) {
	if err := w.validateShrinking(goal, found); err != nil {
		return Witness{}, err
	}
	_, last, err := w.replayEvents(found, goal)
	if err != nil {
		return Witness{}, err
	}
	kept := symptomOf(last, goal)
	s := shrinker{ctx: ctx, progress: progress, goal: kept.narrow(goal), machine: w.machine(), quickPhase: kept.phase()}
	world, run := s.easiestRun(w, goal, found, kept)
	if err := s.minimiseRun(world, run); err != nil {
		return Witness{}, err
	}
	// Try other runs if there is a symptom or a break to preserve, unless the goal needs the recovery check. For a
	// stuck cluster, easiestRun has already tried them.
	if (kept != symptom{} || s.needsBreak) && !kept.needsRecovery {
		s.shrinkOtherRuns(w, goal, found)
	}
	return Witness{
		Seed:    found.Seed,
		Before:  found.Events,
		Config:  s.best.config,
		Events:  s.best.events(),
		machine: w.machine(),
		symptom: kept,
	}, nil
}

// Branch is like Shrink, but leaves the events of Begin unchanged, and returns only the events that follow them. It
// returns an error if Begin is empty.
func (w World) Branch(goal Goal, found Found) ([]core.Event, error) {
	if err := w.validateShrinking(goal, found); err != nil {
		return nil, err
	}
	if len(w.Begin) == 0 {
		return nil, errors.New("there is nothing to branch from: Begin is empty")
	}
	w, err := w.withInitialRun()
	if err != nil {
		return nil, err
	}
	events, last, err := w.replayEvents(found, goal)
	if err != nil {
		return nil, err
	}
	kept := symptomOf(last, goal)
	s := shrinker{ctx: context.Background(), goal: kept.narrow(goal), initial: w.initial, quickPhase: kept.phase()}
	err = s.minimise(w.Config, events)
	return s.best.events(), err
}

// replayEvents replays a run up to found.Events. It returns the events after Begin, and the run's final state. If goal
// depends on the recovery check, the events include those of addFinalFaults. goal may be nil.
func (w World) replayEvents(found Found, goal Goal) (events []core.Event, last *Run, err error) {
	err = w.play(found.Seed, func(r *Run) bool {
		last = r
		if r.Event != nil {
			events = append(events, r.Event)
		}
		return r.Cluster.Events() < found.Events
	})
	if err == nil && goal != nil && last.waitsForRecovery(goal) {
		events = append(events, last.addFinalFaults(found.Seed)...)
	}
	return events, last, err
}

// minimiseRun is like minimise, but starts from a run of the world.
func (s *shrinker) minimiseRun(w World, run Found) error {
	events, _, err := w.replayEvents(run, s.goal)
	if err != nil {
		return err
	}
	config, _ := w.setup(run.Seed)
	return s.minimise(config, slices.Concat(w.Begin, events))
}

// minimise finds the simplest run for the goal, starting from these events.
func (s *shrinker) minimise(config core.Config, events []core.Event) error {
	r, err := s.start(config)
	if err != nil {
		return err
	}
	recorded, err := recordRun(r, config, events)
	if err != nil {
		return err
	}
	if s.quickPhase != nil && s.shrinkQuickly(recorded) {
		return nil
	}
	if !s.chooseDirectForm(recorded) {
		return errNotReproducible
	}
	s.shrink()
	return nil
}

// shrinkQuickly shrinks a stuck run with quick recovery checks, which take a tenth of the time. It then switches the
// shrinker to the full check, and reports whether that check confirms the result.
func (s *shrinker) shrinkQuickly(recorded recording) bool {
	isStuck := s.chooseDirectForm(recorded)
	if isStuck {
		s.shrink()
	}
	s.quickPhase = nil
	_, reached := s.best.run(s)
	return isStuck && reached
}
