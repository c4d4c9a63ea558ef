package player

import (
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/wasm/card"
)

// CardScope says what the card of the current step is about. A step without events keeps the card of the one before.
func (p *Model) CardScope() card.Scope {
	scope := card.Scope{Kind: card.OfStep, WithLogs: p.topics.Logs}
	if p.IsBetweenSteps() {
		scope.From = p.endEvent(p.CursorAtStep(p.Step()))
		return scope
	}
	for step := p.Step(); step > 0; step-- {
		if chosen, has := p.chosenCard(step); has {
			if chosen.Node == 0 { // card none
				return card.Scope{}
			}
			scope.From, scope.Text = history.Start, ""
			scope.Node, scope.Topic = chosen.Node, chosen.Kind
			return scope
		}
		scope.From, scope.Text = p.endEvent(p.CursorAtStep(step-1)), p.results[p.steps[step-1]].outcome.Said
		if scope.From != p.CursorEvent() && step > 1 { // The events before the first text only set the lesson up.
			return scope
		}
	}
	return card.Scope{}
}

// chosenCard returns the command "card" below the text of a step; false if there is none.
func (p *Model) chosenCard(step int) (script.Card, bool) {
	for _, c := range p.file.Commands[p.steps[step-1]:p.CursorAtStep(step)] {
		if chosen, is := c.Action.(script.Card); is {
			return chosen, true
		}
	}
	return script.Card{}, false
}
