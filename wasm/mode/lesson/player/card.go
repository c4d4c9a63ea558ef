package player

import (
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/wasm/picture/card"
)

// CardScope returns the range of events from which the current step's stops and card are chosen, with the author's
// settings for them. A step without events inherits the range of the step before.
func (p *Model) CardScope() card.Scope {
	scope := card.Scope{Kind: card.OfStep, To: p.CursorEvent(), WithLogs: p.Topics().Logs}
	show, hasShow := p.Show()
	hidesMarks := hasShow && (show == script.Show{} || show.States)
	if p.ShowsOption() {
		scope.From, scope.NoMarks = p.endEvent(p.cursor), hidesMarks
		scope.IsOption, scope.Decisive = true, p.tried[p.option].outcome.Decisive
		if chosen := p.file.Commands[p.option.command].Action.(script.Try).Options[p.option.option].Card; chosen != nil {
			scope.Node, scope.Topic, scope.Check, scope.NoCard = chosen.Node, chosen.Kind, chosen.Check, chosen.Node == 0
		}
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
			scope.NoCard = chosen.Node == 0 // "card none" hides only the card.
		}
		if chosen.Node != 0 {
			scope.Node, scope.Topic, scope.LooksBack = chosen.Node, chosen.Kind, step > p.lastStepWithEvents()
			scope.Check = chosen.Check
		}
	}
	scope.NoMarks = hidesMarks
	scope.NoStops = p.hasOpenTry() // The try's options need the space.
	return scope
}

// OwnCardScope is like CardScope, for the events since the user left the script.
func (p *Model) OwnCardScope() card.Scope {
	return card.Scope{Kind: card.OfStep, From: p.branchPoint, To: p.historyAt, WithLogs: p.Topics().Logs}
}

// Show returns the "show" command that applies to the current step and its try, or false if there is none. A step
// without events inherits the command from the step before.
func (p *Model) Show() (script.Show, bool) {
	for step := p.Step(); step >= max(p.lastStepWithEvents(), 1); step-- {
		if show, _, has := Direction[script.Show](p, step); has {
			return show, true
		}
	}
	return script.Show{}, false
}

// lastStepWithEvents returns the latest step, up to the current one, with events between the previous step's text and
// its own. It returns the first step if there is no such step.
func (p *Model) lastStepWithEvents() int {
	step := p.Step()
	for step > 1 && p.looksTheSame(p.endEvent(p.CursorAtStep(step-1)), p.endEvent(p.steps[step-1])) {
		step--
	}
	return step
}

// looksTheSame reports whether the events between two positions are all silent (see history.History.Silent) and take no
// time.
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
