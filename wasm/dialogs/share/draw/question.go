package draw

import (
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/dialogs/share"
	"glassraft/wasm/ui"
)

// QuestionTitle is the title of a dialog that has only a Question.
const QuestionTitle say.Text = "Should students see this?"

// quotesMax limits the lines that a Question quotes.
const quotesMax = 20

// Question draws the rest of a dialog that asks whether to share text that looks like a comment. edit is the action
// that opens the text in the editor.
func Question(b *ui.Builder, q share.Question, edit action.ID) {
	b.Text("card", "share.question", "p", say.Count(len(q.Lines),
		"This line seems to have a comment, but its # is ordinary text, so students will see all of it:",
		"These {n} lines seem to have comments, but their # is ordinary text, so students will see all of it:"))
	for i, c := range q.Lines[:min(len(q.Lines), quotesMax)] {
		quote := say.Fill("line {line}: {error}", c.Line, say.Verbatim(c.Text))
		b.Text("card", "share.quote."+strconv.Itoa(i), "p", quote, "class", "line quote", "data-testid", "share-quote")
	}
	if more := len(q.Lines) - quotesMax; more > 0 {
		drawShareHint(b, "share.quote.more", ui.AndMore(more))
	}
	drawShareHint(b, "share.advice", "To keep a comment private, put it on a line of its own, with a space after the #.")
	b.DialogFooter("")
	drawShareButton(b, "card.ends", q.Action, share.Anyway, "Share anyway", "", "", "", "share-anyway")
	drawShareButton(b, "card.ends", edit, "", "Edit the text", "", "primary", "", "share-edit")
}
