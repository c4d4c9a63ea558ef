package scene

import (
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
)

// drawAuthorBar offers the next steps to somebody who plays the challenge from their editor.
func drawAuthorBar(b *builder, m *app.Model) {
	if !m.Author.PlaysDraft() {
		return
	}
	solved := isEnabled(m, action.KeepSolution)
	b.addGroup("author", solved, func() {
		bar := b.add(RootNotice, "author", "p", "class", "banner", "data-testid", "author-bar")
		b.text(bar, "author.text", "span", either(solved, "Your challenge can be solved.", "You are playing your own challenge, as your students will."))
		if solved {
			b.drawActionButton(bar, m, action.KeepSolution, "")
		}
		b.text(bar, "author.edit", "button", "Back to your text", "type", "button", "data-act", string(action.EditChallenge), "data-testid", "author-edit")
		b.text(bar, "author.share", "button", "Share it", "type", "button", "data-act", string(action.Share), "data-testid", "author-share")
	})
}
