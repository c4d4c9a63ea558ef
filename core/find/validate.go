package find

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/schedule"
)

// The searches validate their settings first. Invalid settings could make a search test nothing, and a test would
// mistake that for success.

// Validate returns an error if the world's settings are invalid. A search of the world returns the same error.
func (w World) Validate() error {
	for _, o := range w.Options {
		if err := o.Validate(); err != nil {
			return err
		}
	}
	if len(w.Options) > 0 && len(w.Begin) == 0 {
		w.Config.Options = w.Options[0] // No run uses Config.Options.
	}
	return cmp.Or(
		validateStart(w.Begin, w.Nodes),
		inRange("the number of clients", w.Clients, 0, core.ClientsMax),
		inRange("the number of events", w.Events, 1, history.EventsMax),
		inRange("VaryVersion", w.VaryVersion, 0, varyVersionLatest),
		w.validateWeather(),
		w.validateFixed(),
		w.machine().Validate(),
		w.Config.Validate(),
	)
}

// validateForScript is like Validate, but doesn't require Config, Nodes and Events, because a script replaces them.
func (w World) validateForScript() error {
	w.Config, w.Nodes, w.Events = core.Defaults(), cmp.Or(w.Nodes, 1), cmp.Or(w.Events, 1)
	return w.Validate()
}

func (w World) validateWeather() error {
	for _, level := range w.Weather {
		if level > schedule.Cruel {
			return fmt.Errorf("the weather must be from %v to %v, but is %v%.0w", schedule.Calm, schedule.Cruel, level, core.ErrConfig)
		}
	}
	return nil
}

var errNilGoal = errors.New("the goal is nil")

// validateShrinking checks the arguments of Shrink and Branch.
func (w World) validateShrinking(goal Goal, found Found) error {
	switch err := w.Validate(); {
	case err != nil:
		return err
	case goal == nil:
		return errNilGoal
	case found.Events < 1:
		return errors.New("there is nothing to shrink: no run was found")
	}
	return nil
}

func (s Search) validate(from Result) error {
	for i, goal := range s.Goals {
		if goal == nil {
			return fmt.Errorf("element %d of Goals is nil%.0w", i, core.ErrConfig)
		}
	}
	return cmp.Or(
		s.World.Validate(),
		atLeast("runs", s.Runs, 1),
		atLeast("shards", s.Shards, 0),
		atLeast("runs done", from.Done, 0),
	)
}

func (s Small) validate(goal Goal, depthMax int) error {
	if goal == nil {
		return errNilGoal
	}
	if err := s.machine().Validate(); err != nil {
		return err
	}
	return cmp.Or(
		validateStart(s.Begin, s.Nodes),
		atLeast("campaigns", s.Campaigns, 0),
		atLeast("proposals", s.Proposals, 0),
		atLeast("crashes", s.Crashes, 0),
		atLeast("events", depthMax, 1),
	)
}

// validateStart checks how runs start: with some events, or else with a number of new nodes.
func validateStart(begin []core.Event, nodes int) error {
	if len(begin) > 0 && nodes == 0 {
		return validateEvents("Begin", begin)
	}
	return cmp.Or(validateEvents("Begin", begin), inRange("the number of nodes", nodes, 1, core.NodesMax))
}

func validateEvents(name string, events []core.Event) error {
	if i := slices.IndexFunc(events, func(e core.Event) bool { return e == nil }); i >= 0 {
		return fmt.Errorf("%s[%d] is nil%.0w", name, i, core.ErrConfig)
	}
	return nil
}

func inRange(what string, value, low, high int) error {
	if value < low || value > high {
		return fmt.Errorf("%s must be from %d to %d, but is %d%.0w", what, low, high, value, core.ErrLimit)
	}
	return nil
}

func atLeast(what string, value, low int) error {
	if value < low {
		return fmt.Errorf("the number of %s must be %d or more, but is %d%.0w", what, low, value, core.ErrLimit)
	}
	return nil
}
