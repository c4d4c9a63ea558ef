package player

import (
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/wasm/picture/card"
)

// CardScope says what the stops and the card of the current step are about. A step without events keeps those of the one before.
func (p *Model) CardScope() card.Scope {
	scope := card.Scope{Kind: card.OfStep, To: p.CursorEvent(), WithLogs: p.Topics().Logs}
	show, hasShow := p.Show()
	hidesMarks := hasShow && (show == script.Show{} || show.States)
	if p.ShowsOption() {
		scope.From, scope.NoMarks = p.endEvent(p.cursor), hidesMarks
		return scope
	}
	if p.IsBetweenSteps() {
		scope.From = p.endEvent(p.CursorAtStep(p.Step()))
		return scope
	}
	scope.From = scope.To // The events before the first text only set the lesson up.
	if step := p.lastStepWithEvents(); step > 1 {
		scope.From = p.endEvent(p.CursorAtStep(step - 1))
	}
	for step := max(p.lastStepWithEvents(), 1); step <= p.Step(); step++ {
		chosen, _, has := Direction[script.Card](p, step)
		if has {
			scope.NoCard = chosen.Node == 0 // Without the card, the rest of its picture stays.
		}
		if chosen.Node != 0 {
			scope.Node, scope.Topic, scope.LooksBack = chosen.Node, chosen.Kind, step > p.lastStepWithEvents()
			scope.Check = chosen.Check
		}
	}
	scope.NoMarks = hidesMarks
	scope.NoStops = p.hasOpenTry() // The options need the room.
	return scope
}

// OwnCardScope is like CardScope, for the events since the user left the script.
func (p *Model) OwnCardScope() card.Scope {
	return card.Scope{Kind: card.OfStep, From: p.branchPoint, To: p.historyAt, WithLogs: p.Topics().Logs}
}

// Show returns what the author wants the current step and its options to show, or false if that is left to the run.
func (p *Model) Show() (script.Show, bool) {
	for step := p.Step(); step >= max(p.lastStepWithEvents(), 1); step-- {
		if show, _, has := Direction[script.Show](p, step); has {
			return show, true
		}
	}
	return script.Show{}, false
}

// lastStepWithEvents returns the latest step up to the current one that events have led to, or else the first.
func (p *Model) lastStepWithEvents() int {
	step := p.Step()
	for step > 1 && p.looksTheSame(p.endEvent(p.CursorAtStep(step-1)), p.endEvent(p.steps[step-1])) {
		step--
	}
	return step
}

// looksTheSame reports whether only silent ticks lie between two places, and no time has passed.
func (p *Model) looksTheSame(from, to history.EventID) bool {
	h := p.History()
	for to != from && h.Silent(to) && h.Time(to) == h.Time(from) {
		to = h.Parent(to)
	}
	return to == from
}

// Direction finds a command of type T, such as script.Card, below a step's text, and returns it with its line number.
func Direction[T script.Action](p *Model, step int) (direction T, line int, has bool) {
	for _, c := range p.file.Commands[p.steps[step-1]:p.CursorAtStep(step)] {
		if direction, has = c.Action.(T); has {
			return direction, c.Line, true
		}
	}
	return direction, 0, false
}
