package player

import (
	"glassraft/core/script"
	"glassraft/wasm/card"
)

// CardScope says what the stops and the card of the current step are about. A step without events keeps those of the one before.
func (p *Model) CardScope() card.Scope {
	scope := card.Scope{Kind: card.OfStep, To: p.CursorEvent(), WithLogs: p.topics.Logs}
	if p.ShowsOption() {
		scope.From, scope.Text = p.endEvent(p.cursor), p.tried[p.option].outcome.Said
		return scope
	}
	if p.hasOpenTry() { // The options need the room.
		return card.Scope{}
	}
	if p.IsBetweenSteps() {
		scope.From = p.endEvent(p.CursorAtStep(p.Step()))
		return scope
	}
	isChosen := false
	for step := p.Step(); step > 0; step-- {
		if chosen, has := p.CardCommand(step).Action.(script.Card); has && !isChosen {
			isChosen = true
			scope.Node, scope.Topic, scope.NoCard = chosen.Node, chosen.Kind, chosen.Node == 0
		}
		scope.From = p.endEvent(p.CursorAtStep(step - 1))
		if scope.From != scope.To && step > 1 {
			scope.Text = p.results[p.steps[step-1]].outcome.Said
			return scope
		}
	}
	if scope.Node == 0 { // The events before the first text only set the lesson up.
		return card.Scope{}
	}
	scope.From = scope.To
	return scope
}

// OwnCardScope is like CardScope, for the events since the user left the script.
func (p *Model) OwnCardScope() card.Scope {
	return card.Scope{Kind: card.OfStep, From: p.branch, To: p.place, WithLogs: p.topics.Logs, WithTimeouts: true}
}

// CardCommand returns the "card" line below a step's text, or the zero value if the step has no such line.
func (p *Model) CardCommand(step int) script.Command {
	for _, c := range p.file.Commands[p.steps[step-1]:p.CursorAtStep(step)] {
		if _, is := c.Action.(script.Card); is {
			return c
		}
	}
	return script.Command{}
}
