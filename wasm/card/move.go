package card

import (
	"cmp"
	"slices"

	"glassraft/core/history"
	"glassraft/wasm/stop"
	"glassraft/wasm/subject"
)

// findMove returns the stretch of a challenge's move. Its stops are those of free play.
func findMove(h *history.History, scope Scope, moments *subject.Moments) (s Stretch, err error) {
	all := slices.DeleteFunc(stop.Between(h, scope.From, scope.To), func(s *stop.Stop) bool {
		return !scope.WithLogs && s.Subject.Kind.IsAboutLogs()
	})
	for len(all) > StopsMax { // The last stop always stays.
		least := slices.MinFunc(all[:len(all)-1], func(a, b *stop.Stop) int { return cmp.Compare(a.Subject.Kind, b.Subject.Kind) })
		all = slices.DeleteFunc(all, func(s *stop.Stop) bool { return s == least })
	}
	for _, at := range all {
		told, err := subject.Tell(h, at, moments)
		if err != nil {
			return s, err
		}
		s.Stops = append(s.Stops, Stop{Label: told.Headline, Cause: told.Sentence, Event: at.Event, told: told})
		if at.Subject.Kind != stop.Action {
			s.Stops[len(s.Stops)-1].Term = at.Subject.Term
		}
	}
	if len(all) == 0 && scope.From != scope.To {
		s.chosen, err = firstDecision(h, scope, moments)
	}
	return s, err
}

// firstDecision returns the decision in a move's first event. A move without a stop may still raise a count.
func firstDecision(h *history.History, scope Scope, moments *subject.Moments) (first decided, err error) {
	first.event = h.Line()[h.Depth(scope.From)]
	first.Decision, err = moments.Decision(h, first.event)
	if first.Decision == nil || !scope.isNews(first) {
		return decided{}, err
	}
	return first, nil
}

// cardOfMove returns the card at the current stop of a move.
func (m *Model) cardOfMove() decided {
	if m.current < 0 {
		return m.stretch.chosen
	}
	told := m.stretch.Stops[m.current].told
	if kind := told.Stop.Subject.Kind; m.current > 0 && (kind == stop.Loses || kind == stop.LacksVotes) {
		if before := m.stretch.Stops[m.current-1].told; before.Stop.Subject.Kind == stop.RefusesVote {
			told = before // A lost election only counts the refusals, which say why.
		}
	}
	return decided{Decision: cmp.Or(told.Decision, told.Count.In(m.session.Frame)), event: told.Event}
}
