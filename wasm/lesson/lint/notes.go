package lint

import (
	"fmt"

	"glassraft/core/script"
	"glassraft/wasm/card"
	"glassraft/wasm/lesson/player"
)

// pastCards returns a note for each line "card" whose node has changed by the time of its text, so that the reader sees the card
// only at its stop. It stops where the lesson can't be played.
func pastCards(file *script.File) (notes []Finding) {
	p, err := player.New("", file.Text())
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
			text := fmt.Sprintf("%v has changed since this decision, so only its stop shows the card; "+
				"to show it with the text, end the step right after the decision", asked.Node)
			notes = append(notes, Finding{Line: command.Line, Text: text, IsNote: true})
		}
	}
	return notes
}
