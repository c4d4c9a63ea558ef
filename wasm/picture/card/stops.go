package card

import (
	"cmp"
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/narration"
	"glassraft/wasm/narration/stop"
)

// StopsMax limits the stops of a step or a move.
const StopsMax = 5

// Stop is an item in the list of a step's or a move's stops. Selecting the last one shows the end of the step or move,
// even if more events follow the stop's own.
type Stop struct {
	Label    say.Text
	Cause    say.Text  // why it happened; it may be empty
	Term     core.Term // determines the stop's colour; 0 for a fault, a repair or a command
	Event    history.EventID
	IsChosen bool // the stop has the asked card

	desc  *narration.Description // nil for a stop that this package has added to a step
	focus focus
}

// StepStops holds the stops and the card of a step or a move. It is immutable.
type StepStops struct {
	Stops []Stop // the oldest first

	chosen  focus // the asked card; for a move without stops, the card of its first event
	end     *view.Frame
	returns []history.EventID // see findReturns
}

// Find returns the stops and the card of a step or a move. It moves the history, and moves it back.
func Find(h *history.History, scope Scope, moments *narration.Moments) (s StepStops, err error) {
	all := slices.DeleteFunc(stop.Between(h, scope.start(h), scope.To), func(s *stop.Stop) bool {
		return !scope.WithLogs && s.MainChange.Kind.IsAboutLogs()
	})
	if scope.Kind == OfStep {
		at := h.At()
		if err := s.findStep(h, scope, all, moments); err != nil {
			return s, err
		}
		return s, h.Seek(at)
	}
	if s.Stops, err = describeStops(h, trim(h, all, nil), moments); err != nil {
		return s, err
	}
	return s, s.addFallbackCard(h, scope, moments)
}

// trim drops the least important stops until StopsMax are left. It keeps the last one, and those in kept.
func trim(h *history.History, all, kept []*stop.Stop) []*stop.Stop {
	if len(all) <= StopsMax {
		return all
	}
	byRank := slices.Clone(all[:len(all)-1])
	rank := func(s *stop.Stop) int { return rankOf(h, s, slices.Contains(kept, s)) }
	slices.SortStableFunc(byRank, func(a, b *stop.Stop) int { return cmp.Compare(rank(a), rank(b)) })
	staying := append(byRank[len(all)-StopsMax:], all[len(all)-1])
	return slices.DeleteFunc(all, func(s *stop.Stop) bool { return !slices.Contains(staying, s) })
}

func rankOf(h *history.History, s *stop.Stop, isKept bool) int {
	switch {
	case isKept:
		return stop.Broken.Rank() + 1
	case isPreparation(h, s), isAutomaticLeave(s.MainChange):
		return stop.Aside.Rank()
	}
	return s.MainChange.Kind.Rank()
}

// rank is like rankOf. The stop of the asked card, the stops in kept and those that this package has added rank highest.
func (s *Stop) rank(h *history.History, kept []*stop.Stop) int {
	if s.desc == nil {
		return rankOf(h, nil, true)
	}
	return rankOf(h, s.desc.Stop, s.IsChosen || slices.Contains(kept, s.desc.Stop))
}

// IsAction reports whether a stop is about a fault, a repair or a command.
func (s *Stop) IsAction() bool { return s.desc != nil && s.desc.Stop.MainChange.Kind == stop.Action }

// Timing returns the stop's narration.Description.Timing, which is "" unless the stop is about a timeout or a lease.
func (s *Stop) Timing() say.Text {
	if s.desc == nil {
		return ""
	}
	return s.desc.Timing
}

func describeStops(h *history.History, all []*stop.Stop, moments *narration.Moments) (stops []Stop, err error) {
	for _, at := range all {
		desc, err := narration.Tell(h, at, moments)
		if err != nil {
			return nil, err
		}
		// Timing is shorter than Sentence, and the page hides a cause that doesn't fit on one line.
		cause := cmp.Or(desc.Timing, desc.Sentence)
		s := Stop{Label: desc.Headline, Cause: cause, Event: at.Event, desc: desc, focus: focusOfStop(desc)}
		if at.MainChange.Kind != stop.Action {
			s.Term = at.MainChange.Term
		} else if h.Mark(at.MainChange.Event).Kind == core.KindSetLink {
			// The headline alone doesn't say whether the link got better or worse.
			s.Label, s.Cause = say.Join("{name}: {value}", s.Label, at.MainChange.Item.Cause), ""
		}
		stops = append(stops, s)
	}
	return stops, nil
}

// isPreparation reports whether a stop is a minor action that scripts typically use to set up a scenario.
func isPreparation(h *history.History, s *stop.Stop) bool {
	small := []core.EventKind{core.KindDrop, core.KindSetTimeout, core.KindSetLink, core.KindSetOptions}
	return s.MainChange.Kind == stop.Action && slices.Contains(small, h.Mark(s.MainChange.Event).Kind)
}

// isAutomaticLeave reports whether a leader is leaving a joint configuration by itself. Such a stop ranks low, so that
// it doesn't displace the stop of the membership change itself.
func isAutomaticLeave(c *stop.Change) bool {
	return c.Kind == stop.LeavesJoint || c.Kind == stop.Appends && c.Request.Node == 0
}
