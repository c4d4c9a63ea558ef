package find

import (
	"context"
	"errors"
	"slices"

	"glassraft/core"
	"glassraft/fsm"
)

// Witness is the simplest run that was found for a goal.
type Witness struct {
	Seed   uint64 // of the run that was found first
	Before int    // its number of events
	Config core.Config
	Events []core.Event

	machine  func() fsm.StateMachine
	shortest bool // there is no shorter run, so the script has exactly these events
}

// errGone is returned if a run does not reach its goal again.
var errGone = errors.New("the run does not reach the goal again: its state machine or its goal is not deterministic")

// Shrink returns the simplest run that it can make from a run that a search has found. A long run can
// take minutes; ShrinkContext can be cancelled.
func (w World) Shrink(goal Goal, found Found) (Witness, error) {
	return w.ShrinkContext(context.Background(), goal, found, nil)
}

// ShrinkContext is like Shrink until ctx is cancelled, which is not an error: then it returns the
// simplest run so far. progress is called with the number of events of each simpler run, and may
// be nil.
func (w World) ShrinkContext(ctx context.Context, goal Goal, found Found, progress func(events int)) (Witness, error) {
	config, _ := w.opening(found.Seed)
	events, err := w.eventsOf(found)
	if err != nil {
		return Witness{}, err
	}
	s := shrinker{ctx: ctx, progress: progress, goal: goal, machine: w.Machine}
	if err := s.shorten(config, slices.Concat(w.Begin, events)); err != nil {
		return Witness{}, err
	}
	return Witness{Seed: found.Seed, Before: found.Events, Config: s.best.config, Events: s.best.events(), machine: w.Machine}, nil
}

// Branch returns the simplest events that reach a goal after those of Begin, which stay as they are.
// It needs a world with such events; for other worlds, use Shrink.
func (w World) Branch(goal Goal, found Found) ([]core.Event, error) {
	w, err := w.begun()
	if err != nil {
		return nil, err
	}
	events, err := w.eventsOf(found)
	if err != nil {
		return nil, err
	}
	s := shrinker{ctx: context.Background(), goal: goal, moment: w.moment}
	err = s.shorten(w.Config, events)
	return s.best.events(), err
}

// eventsOf returns the events of a run up to where it reaches its goal, without those of Begin.
func (w World) eventsOf(found Found) ([]core.Event, error) {
	var events []core.Event
	err := w.Play(found.Seed, func(r *Run) bool {
		if r.Event != nil {
			events = append(events, r.Event)
		}
		return r.Cluster.Events() < found.Events
	})
	return events, err
}

// shorten finds the simplest run for the goal, starting from these events.
func (s *shrinker) shorten(config core.Config, events []core.Event) error {
	r, err := s.start(config)
	if err != nil {
		return err
	}
	recorded, err := recordOf(r, config, events)
	if err != nil {
		return err
	}
	if !s.takePlainest(recorded) {
		return errGone
	}
	s.shrink()
	return nil
}
