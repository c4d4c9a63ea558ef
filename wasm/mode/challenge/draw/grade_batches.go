package draw

import (
	"slices"
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/grade/table"
	"glassraft/wasm/ui"
)

// drawBatch draws questions that have the same reason as one list, with a button that accepts them all. Accepted pairs
// stay in the list, so that the teacher can take one back.
func drawBatch(b *ui.Builder, book *table.Gradebook, batch []int) {
	first := strconv.Itoa(batch[0])
	title := say.Count(len(batch), "{n} question has the same reason. Check the pair:", "{n} questions have the same reason. Check each pair:")
	box := b.Add("card", "batch."+first, "div", "class", "batch", "role", "group", "aria-label", title)
	b.Text(box, box+".title", "strong", title)
	label, arg := say.Text("Undo"), formatIndexes(batch)
	if slices.ContainsFunc(batch, func(i int) bool { return book.Uploads[i].IsWaiting() }) {
		label, arg = say.Fill("Yes, credit all {count}", len(batch)), arg+"true"
	}
	b.Text(box, box+".all", "button", label, "type", "button", "data-act", string(action.GradeConfirm), "data-arg", arg, "data-testid", "grade-confirm-all-"+first)
	list := b.Add(box, box+".pairs", "ul")
	for _, i := range batch {
		u, number := &book.Uploads[i], strconv.Itoa(i)
		row := b.Add(b.Add(list, "pair."+number, "li"), "pair."+number+".label", "label")
		b.Control(row, row+".box", "input", ui.When(u.IsAssigned, "true"), "type", "checkbox",
			"data-change", string(action.GradeConfirm), "data-arg", number+" ", "data-testid", "grade-confirm-"+number)
		b.Text(row, row+".student", "b", "", "translate", "no", "data-testid", "batch-student")
		b.LastElement().Text = book.Students[u.Suggested()].Label() // A name is not translated.
		b.Text(row, row+".source", "span", "", "translate", "no", "data-testid", "batch-source")
		b.LastElement().Text = u.Source
		b.Text(row, row+".why", "span", u.Why)
	}
}
