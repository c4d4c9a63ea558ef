package player

import (
	"slices"

	"glassraft/core/script"
	"glassraft/wasm/app/session"
)

// SavedAnswers returns the reader's answers, by the name of the question's step.
func (p *Model) SavedAnswers() map[string]session.SavedAnswer {
	if len(p.answers) == 0 {
		return nil
	}
	saved := map[string]session.SavedAnswer{}
	for i, command := range p.steps {
		if choice, answered := p.answers[command]; answered {
			text := p.file.Commands[command].Action.(script.Ask).Choices[choice].Text
			saved[p.stepNames[i]] = session.SavedAnswer{Text: text, IsRevealed: p.answerRevealed(i + 1)}
		}
	}
	return saved
}

// RestoreAnswers replaces the reader's answers with the result of SavedAnswers. It skips those that the lesson no
// longer offers.
func (p *Model) RestoreAnswers(saved map[string]session.SavedAnswer) {
	p.answers = map[int]int{}
	p.version++
	for i, command := range p.steps {
		ask, _ := p.file.Commands[command].Action.(script.Ask)
		answer, answered := saved[p.stepNames[i]]
		choice := slices.IndexFunc(ask.Choices, func(c script.Choice) bool { return c.Text == answer.Text })
		if !answered || choice < 0 {
			continue
		}
		p.answers[command] = choice
		if answer.IsRevealed {
			p.furthest = max(p.furthest, p.revealingCursor(i+1))
		}
	}
}
