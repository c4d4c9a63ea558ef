package card

import (
	"slices"

	"glassraft/core/view"
	"glassraft/wasm/narration"
	"glassraft/wasm/narration/stop"
)

// focus is what the picture of a lesson is about. The zero value means nothing.
type focus struct {
	card     decided // without a decision, the count is the card
	count    narration.Count
	marks    narration.Marks
	progress narration.Progress
}

// focusOfStop returns the focus of a stop. Unlike free play, a lesson shows a voter's or a follower's checks while the count is open.
func focusOfStop(desc *narration.Description) focus {
	f := focus{card: decided{Decision: desc.Decision, event: desc.Event}, count: desc.Count, marks: desc.Marks, progress: desc.Progress}
	agrees := slices.Contains([]stop.Kind{stop.Votes, stop.PreVotes, stop.Accepts, stop.Stores}, desc.Stop.MainChange.Kind)
	if f.card.Decision == nil && agrees {
		f.card.Decision = desc.Moment.Decide()
	}
	if f.card.Decision != nil {
		f.card.after = stateOf(&desc.Frame.Nodes[f.card.Node-1])
	}
	return f
}

// focusOfCard returns the focus of a decision that no stop tells.
func focusOfCard(d decided, end *view.Frame) focus {
	f := focus{card: d, marks: narration.Marks{Cells: narration.Cells(d.Decision, end)}}
	if d.Message != nil {
		f.marks.Causes = []narration.Cause{{Message: *d.Message, Refused: d.Outcome == view.Failed}}
	}
	if d.Kind == view.DecideVote {
		f.count = narration.Count{Node: d.Peer, Term: d.Term, Kind: view.DecideElection}
	}
	return f
}

// cardIn returns the card to show with a frame: the focus's decision if it still holds there, or the zero value if it is outdated.
// For a focus without a decision, it returns the count so far.
func (f *focus) cardIn(frame *view.Frame) decided {
	switch {
	case f.card.holdsIn(frame):
		return f.card
	case f.card.Decision == nil:
		return decided{Decision: f.count.In(frame), event: f.card.event}
	}
	return decided{}
}

// findFocus returns the focus of a step. At its end, that is the card that the lesson asks for, or else the newest stop that has a card.
func (m *Model) findFocus() focus {
	scope, stops := m.basis.scope, m.stepStops.Stops[:m.current+1]
	isAtEnd := m.at == scope.To
	switch {
	case isAtEnd && scope.Node != 0:
		return m.stepStops.chosen
	case len(stops) == 0:
		return focus{}
	case isAtEnd && !scope.NoCard:
		for _, s := range slices.Backward(stops) {
			if s.focus.cardIn(m.session.Frame).Decision != nil {
				return s.focus
			}
		}
	}
	return stops[len(stops)-1].focus
}

// StepMarks returns what the picture of a lesson points at, or nil. Between two stops, that is nothing.
func (m *Model) StepMarks() *narration.Marks {
	scope := m.basis.scope
	if !m.isCurrent() || scope.Kind != OfStep {
		return nil
	}
	isAtStop := m.current >= 0 && m.stepStops.Stops[m.current].Event == m.at
	isPast := m.focus.card.Decision != nil && m.shown.Decision == nil
	isAtEnd := m.at == scope.To
	isSuppressed := isAtEnd && scope.NoMarks
	isBetweenStops := !isAtEnd && !isAtStop
	if isSuppressed || isBetweenStops || isPast {
		return nil
	}
	return &m.focus.marks
}

// StepProgress says whose Match and Next a lesson's picture is about.
func (m *Model) StepProgress() narration.Progress { return m.focus.progress }
