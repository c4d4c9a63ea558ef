package player

import (
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/wasm/card"
)

// CardScope says what the stops and the card of the current step are about. A step without events keeps those of the one before.
func (p *Model) CardScope() card.Scope {
	scope := card.Scope{Kind: card.OfStep, To: p.CursorEvent(), WithLogs: p.Topics().Logs}
	if p.ShowsOption() {
		scope.From = p.endEvent(p.cursor)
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
	for _, chosen := range directions[script.Card](p) {
		if scope.NoCard = chosen.Node == 0; !scope.NoCard { // Without the card, the rest of its picture stays.
			scope.Node, scope.Topic = chosen.Node, chosen.Kind
		}
	}
	if p.Step() > p.lastStepWithEvents() {
		own, _, _ := Direction[script.Card](p, p.Step())
		scope.LooksBack = own.Node != 0
	}
	show, hasShow := p.Show()
	scope.NoMarks = hasShow && show == script.Show{}
	scope.NoStops = p.hasOpenTry() // The options need the room.
	return scope
}

// OwnCardScope is like CardScope, for the events since the user left the script.
func (p *Model) OwnCardScope() card.Scope {
	return card.Scope{Kind: card.OfStep, From: p.branch, To: p.place, WithLogs: p.Topics().Logs}
}

// Show returns what the author wants the current step and its options to show, or false if that is left to the run.
func (p *Model) Show() (script.Show, bool) {
	if all := directions[script.Show](p); len(all) > 0 {
		return all[len(all)-1], true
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

// directions returns the lines of a kind below the texts that share the current picture, up to the current one.
func directions[T script.Action](p *Model) (list []T) {
	for step := max(p.lastStepWithEvents(), 1); step <= p.Step(); step++ {
		if direction, _, has := Direction[T](p, step); has {
			list = append(list, direction)
		}
	}
	return list
}

// Direction returns the line of a kind below a step's text, such as "card", and its number. It returns false if there is none.
func Direction[T script.Action](p *Model, step int) (direction T, line int, has bool) {
	for _, c := range p.file.Commands[p.steps[step-1]:p.CursorAtStep(step)] {
		if direction, has = c.Action.(T); has {
			return direction, c.Line, true
		}
	}
	return direction, 0, false
}
