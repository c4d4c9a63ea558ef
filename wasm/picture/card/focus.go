package card

import (
	"slices"

	"glassraft/core/view"
	"glassraft/wasm/narration"
	"glassraft/wasm/narration/stop"
)

// focus is what a lesson's picture emphasises. The zero value emphasises nothing.
type focus struct {
	card     decided // if it has no decision, the card shows count
	count    narration.Count
	marks    narration.Marks
	progress narration.Progress
}

// focusOfStop returns the focus of a stop. When a node grants a vote or accepts entries, free play shows the
// candidate's or leader's open count, but a lesson shows that node's own checks.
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

// focusOfCard builds a focus from a decision alone, without a stop's description.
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

// findFocus returns the focus at the current position in a step, which is usually that of the current stop. At the
// step's end, it is that of the asked card, if there is one. An option whose asked card is outdated ends on its last stop.
func (m *Model) findFocus() focus {
	scope, stops := m.basis.scope, m.stepStops.Stops[:m.current+1]
	showsAsked := scope.Node != 0 && !(scope.IsOption && m.stepStops.IsCardPast())
	switch {
	case m.at == scope.To && showsAsked:
		return m.stepStops.chosen
	case len(stops) == 0:
		return focus{}
	}
	return stops[len(stops)-1].focus
}

// StepMarks returns what a lesson's picture highlights, or nil. Nothing is highlighted between two stops.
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
