package lessons

import (
	"fmt"

	"glassraft/core/script"
	"glassraft/wasm/card"
	"glassraft/wasm/lesson/player"
)

// Notes returns advice on a lesson that doesn't count as a mistake: each line "card" whose node has changed by the time of its text,
// so that the reader sees the card only at its stop. It stops where the lesson can't be played; Lint reports why.
func Notes(text string) (notes []string) {
	p, err := player.New("", text)
	if err != nil {
		return nil
	}
	for step := 1; step <= p.Steps(); step++ {
		command := p.CardCommand(step)
		asked, _ := command.Action.(script.Card)
		if asked.Node == 0 {
			continue
		}
		if p.RunTo(p.CursorAtStep(step), func() {}) != nil {
			return notes
		}
		if stretch, err := card.Find(p.History(), p.CardScope(), nil); err == nil && stretch.IsCardPast() {
			notes = append(notes, fmt.Sprintf("line %d: note: %v has changed since this decision, so only its stop shows the card; "+
				"to show it with the text, end the step right after the decision", command.Line, asked.Node))
		}
	}
	return notes
}
