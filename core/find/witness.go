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
	symptom  symptom // the failure that shrinking has kept
	shortest bool    // there is no shorter run, so the script has exactly these events

	quickPhase *recovery.Healing // set while a script is shortened; see recoveryCheck
}

// errNotReproducible is returned if a run does not reach its goal when it is replayed.
var errNotReproducible = errors.New("the run does not reach the goal again: its state machine or its goal is not deterministic")

// Shrink minimises a run that a search has found. If the goal holds because of a violation or a panic, the
// result breaks the same property or rule, or has the same panic. It never runs into a known fault of the
// library unless the run did. If the world varies, the result may come from another run that reaches the goal in
// the same way and shrinks further. A long run can take minutes; ShrinkContext can be cancelled.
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

// Branch returns the simplest events that reach a goal after those of Begin, which stay as they are.
// It needs a world with such events; for other worlds, use Shrink.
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

// replayEvents replays a run until it reaches its goal, and returns its events without those of Begin, and
// its end. The goal may be nil.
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

// minimiseRun finds the simplest run for the goal, starting from one of a world's.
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

// shrinkQuickly shrinks a stuck run with quick checks, which save nine tenths of the time. It reports whether the full check agrees with
// the result, and leaves the shrinker with the full one.
func (s *shrinker) shrinkQuickly(recorded recording) bool {
	isStuck := s.chooseDirectForm(recorded)
	if isStuck {
		s.shrink()
	}
	s.quickPhase = nil
	_, reached := s.best.run(s)
	return isStuck && reached
}
