package card

import (
	"cmp"
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
	"glassraft/wasm/narration"
	"glassraft/wasm/narration/stop"
)

// This file chooses and extends the stops of a lesson's step.

// findStep chooses a step's stops from all, and adds the asked card. It moves the history, and doesn't move it back.
func (s *StepStops) findStep(h *history.History, scope Scope, all []*stop.Stop, moments *narration.Moments) (err error) {
	if err := h.Seek(scope.To); err != nil {
		return err
	}
	s.end = view.Capture(h.Cluster())
	start := scope.start(h)
	s.returns = findReturns(h, start, scope.To)
	var asked decided
	if scope.Node != 0 {
		if asked, err = findAsked(h, scope, s.end); err != nil {
			return err
		}
	}
	asked.Decision = withDecider(asked.Decision, scope.Check)
	ofCard := stopOfCard(all, asked, start)
	all = dropRoutine(h, all, ofCard)
	kept := append(decisiveStops(scope, all), ofCard)
	if asked.event > start && asked.holdsIn(s.end) && !scope.IsOption {
		all = endAtCard(h, scope, all, asked, ofCard)
	}
	if s.Stops, err = describeStops(h, trim(h, all, kept), moments); err != nil {
		return err
	}
	s.addCard(asked, ofCard, start)
	switch last := len(s.Stops) - 1; {
	case last < 0:
		s.Stops = quietStops(h, start, scope.To, s.end)
	case s.Stops[last].IsChosen && s.IsCardPast():
		// The last stop shows the step's end, where the card is outdated, so the card's stop must not be the last.
		s.Stops = append(s.Stops, laterStop(h, s.Stops[last].Event, scope.To))
	}
	for len(s.Stops) > StopsMax {
		least := slices.MinFunc(s.Stops[:len(s.Stops)-1], func(a, b Stop) int { return cmp.Compare(a.rank(h, kept), b.rank(h, kept)) })
		s.Stops = slices.DeleteFunc(s.Stops, func(s Stop) bool { return s.desc != nil && s.desc == least.desc })
	}
	return nil
}

// decisiveStops returns the stops that explain an option's outcome, or nil for a step. They would otherwise give way to
// the option's own commands, and to the election that follows when a leader steps down.
func decisiveStops(scope Scope, all []*stop.Stop) (decisive []*stop.Stop) {
	if !scope.IsOption {
		return nil
	}
	if i := slices.IndexFunc(all, func(s *stop.Stop) bool { return s.MainChange.Kind == stop.StepsDown }); i >= 0 {
		decisive = append(decisive, all[i])
	}
	for _, s := range slices.Backward(all) {
		if s.Previous.End() < scope.Decisive { // The event is part of this stop, or of a routine one that follows it.
			return append(decisive, s)
		}
	}
	return decisive
}

// stopOfCard returns the stop whose caption describes a decision, or nil.
func stopOfCard(all []*stop.Stop, d decided, start history.EventID) *stop.Stop {
	i := slices.IndexFunc(all, func(s *stop.Stop) bool { return s.Event >= d.event })
	if d.Decision == nil || d.event <= start || i < 0 {
		return nil
	}
	s := all[i]
	isOfNode := func(c *stop.Change) bool {
		return c.Kind == s.MainChange.Kind && c.Node == d.Node && c.Event >= d.event
	}
	isSideEffect := s.MainChange.Kind == stop.Action || s.MainChange.Kind == stop.ReportsFailure
	if isSideEffect || s.Event != d.event && !slices.ContainsFunc(s.Changes(), isOfNode) {
		return nil
	}
	return s
}

// dropRoutine drops the routine stops, unless there are no others. It never drops kept.
func dropRoutine(h *history.History, all []*stop.Stop, kept *stop.Stop) (remaining []*stop.Stop) {
	outcomes := []stop.Kind{stop.Answers, stop.Finding, stop.Broken}
	spreadingCommit := []stop.Kind{stop.LearnsCommit, stop.Applies, stop.Reconfigures}
	for i, s := range all {
		followsOutcome := len(remaining) > 0 && slices.Contains(outcomes, remaining[len(remaining)-1].MainChange.Kind)
		isAftermath := followsOutcome && slices.Contains(spreadingCommit, s.MainChange.Kind)
		isUndone := i+1 < len(all) && isReboot(h.Mark(s.Event), h.Mark(all[i+1].Event))
		if s == kept || !isAftermath && !isUndone && !spreadsEmptyEntry(s) {
			remaining = append(remaining, s)
		}
	}
	if remaining == nil {
		return all
	}
	return remaining
}

// isReboot reports whether an event is a crash, and next restarts the same node. Only the restart then needs a stop.
func isReboot(event, next history.Mark) bool {
	return event.Kind == core.KindCrash && next.Kind == core.KindRestart && event.Node == next.Node
}

// spreadsEmptyEntry reports whether a stop is only about replicating a new leader's empty entry, which happens after
// every election.
func spreadsEmptyEntry(s *stop.Stop) bool {
	routine := []stop.Kind{stop.StoresOwn, stop.Accepts, stop.Stores, stop.Commits, stop.LearnsCommit, stop.Applies}
	isNews := func(c *stop.Change) bool {
		return c.Kind == s.MainChange.Kind && (c.First < c.Last || len(c.Entry.GetData()) > 0)
	}
	return slices.Contains(routine, s.MainChange.Kind) && !slices.ContainsFunc(s.Changes(), isNews)
}

// endAtCard drops the stops after the asked card, because the step is about that card. It keeps violations, and the
// faults and repairs of the step itself.
func endAtCard(h *history.History, scope Scope, all []*stop.Stop, d decided, ofCard *stop.Stop) []*stop.Stop {
	return slices.DeleteFunc(all, func(s *stop.Stop) bool {
		isIntervention := s.MainChange.Kind == stop.Action && !isPreparation(h, s)
		matters := s.MainChange.Kind == stop.Broken || isIntervention && !scope.LooksBack
		return s.Event >= d.event && s != ofCard && !matters
	})
}

// addCard records d as the asked card, and attaches it to its stop. If d has no stop, addCard inserts one, unless d is
// from an earlier step and its card is still shown at this step's end.
func (s *StepStops) addCard(d decided, ofCard *stop.Stop, start history.EventID) {
	if d.Decision == nil {
		return
	}
	s.chosen = focusOfCard(d, s.end)
	i, isAtStop := slices.BinarySearchFunc(s.Stops, d.event, func(s Stop, event history.EventID) int { return cmp.Compare(s.Event, event) })
	if ofCard != nil && s.Stops[i].desc.Event == d.event {
		s.chosen = s.Stops[i].focus
		s.chosen.card = d
		if d.Kind == view.DecideVote && len(s.chosen.marks.Cells) == 0 { // The stop of a granted vote doesn't compare the logs.
			s.chosen.marks.Cells = narration.Cells(d.Decision, s.end)
		}
	}
	switch {
	case isAtStop, ofCard != nil && d.holdsIn(s.Stops[i].desc.Frame):
		s.Stops[i].IsChosen, s.Stops[i].focus = true, s.chosen
	case d.event > start, s.IsCardPast():
		own := Stop{Label: narration.Title(d.Decision), Term: d.after.term, Event: d.event, IsChosen: true, focus: s.chosen}
		s.Stops = slices.Insert(s.Stops, i, own)
	}
}

// HasAskedCard reports whether the run has the decision that the lesson asks for.
func (s *StepStops) HasAskedCard() bool { return s.chosen.card.Decision != nil }

// IsCardPast reports whether the asked card's node has changed by the end of the step, so that the card is shown only
// at its stop.
func (s *StepStops) IsCardPast() bool { return s.HasAskedCard() && !s.chosen.card.holdsIn(s.end) }
