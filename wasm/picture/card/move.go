package card

import (
	"cmp"

	"glassraft/core/history"
	"glassraft/core/view"
	"glassraft/wasm/narration"
	"glassraft/wasm/narration/stop"
)

// This file has what only a challenge's move needs.

// addFallbackCard gives a card to a move that has no stops. It uses the decision in the move's first event, which may,
// for example, add a vote to a count.
func (s *StepStops) addFallbackCard(h *history.History, scope Scope, moments *narration.Moments) error {
	if len(s.Stops) > 0 || scope.From == scope.To {
		return nil
	}
	event := h.Line()[h.Depth(scope.From)]
	d, err := moments.Decision(h, event)
	if d == nil || d.Routine {
		return err
	}
	if needsLogs := d.Kind == view.DecideAppend || d.Kind == view.DecideCommit; scope.WithLogs || !needsLogs {
		s.chosen.card = decided{Decision: d, event: event}
	}
	return nil
}

func (m *Model) cardOfMove() decided {
	if m.current < 0 {
		return m.stepStops.chosen.card
	}
	desc := m.stepStops.Stops[m.current].desc
	if kind := desc.Stop.MainChange.Kind; m.current > 0 && (kind == stop.Loses || kind == stop.LacksVotes) {
		if before := m.stepStops.Stops[m.current-1].desc; before.Stop.MainChange.Kind == stop.RefusesVote {
			desc = before // Show the refusal, which gives the reason; the election's card would only count refusals.
		}
	}
	return decided{Decision: cmp.Or(desc.Decision, desc.Count.In(m.session.Frame)), event: desc.Event}
}
