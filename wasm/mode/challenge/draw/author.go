package draw

import (
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/ui"
)

// drawAuthorBar draws the buttons for an author who is trying out the challenge from the editor.
func drawAuthorBar(b *ui.Builder, m *app.Model) {
	if !m.Author.PlaysDraft() {
		return
	}
	solved := ui.IsEnabled(m, action.KeepSolution)
	b.AddGroup("author", solved, func() {
		bar := b.Add(ui.RootNotice, "author", "p", "data-testid", "author-bar")
		b.Text(bar, "author.text", "span", ui.Either(solved, "Your challenge can be solved.", "You are playing your own challenge, as your students will."))
		if solved {
			b.ActionButton(bar, m, action.KeepSolution, "")
		}
		b.Text(bar, "author.edit", "button", "Back to your text", "type", "button", "data-act", string(action.EditChallenge), "data-testid", "author-edit")
		b.Text(bar, "author.share", "button", "Share it", "type", "button", "data-act", string(action.Share), "data-testid", "author-share")
	})
}
