package draw

import (
	"slices"
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/grade/table"
	"glassraft/wasm/mode/challenge/grades"
	"glassraft/wasm/ui"
)

// drawFills draws, for each challenge, a menu that chooses the column of the class list for its scores, and then a
// status line. These come first in the dialog because filling in the class list is the only way to get a file for an
// import.
func drawFills(b *ui.Builder, g *grades.Model) {
	book, fills := g.Table.Gradebook, g.Table.Settings.Fills
	b.Text("card", "fill.title", "p", "Fill in your own file", "class", "tally", "data-reveal", "yes")
	for i, title := range book.Challenges {
		var fill table.Fill
		if i < len(fills) {
			fill = fills[i]
		}
		drawFill(b, book.Columns, i, title, fill)
	}
	var status say.Text
	class := ""
	switch filled := book.Filled; {
	case g.Busy:
		status = describeProgress(g)
	case filled == nil && len(book.Columns) == 0:
		status = "Your class list has no column for grades. Add one with a heading, and choose the list again."
	case filled == nil:
		status = "Choose a column, and you get your class list back with only those grades changed."
	case filled.Problem != "":
		status, class = say.Fill("Your file can't be filled in yet: {reason}.", filled.Problem), "error"
	default:
		status = filled.Summary()
	}
	b.Text("card", "fill.status", "p", status, "class", class, "role", "status", "data-testid", "fill-status")
}

func drawFill(b *ui.Builder, columns []table.Column, index int, title string, fill table.Fill) {
	number := strconv.Itoa(index)
	row := b.Add("card", "fill."+number, "div", "class", "settings")
	label := b.Add(row, row+".column", "label")
	b.Text(label, label+".text", "span", say.Fill("Column for “{title}”", say.Verbatim(title)))
	chosen := slices.IndexFunc(columns, func(c table.Column) bool { return c.Name == fill.Column })
	menu := b.Control(label, label+".select", "select", strconv.Itoa(chosen), "class", "wide",
		"data-change", string(action.GradeFillColumn), "data-arg", number+" ", "data-testid", string(action.GradeFillColumn)+"-"+number,
		"data-focus", ui.When(index == 0, "yes"))
	b.Text(menu, menu+".none", "option", "No column", "value", grades.None)
	for i, c := range columns {
		b.Text(menu, menu+"."+strconv.Itoa(i), "option", c.String(), "value", strconv.Itoa(i))
	}
	if chosen < 0 {
		return
	}
	label = b.Add(row, row+".points", "label")
	b.Text(label, label+".text", "span", "Points for a solution")
	b.Control(label, label+".field", "input", fill.Points, "type", "text", "inputmode", "decimal", "placeholder", columns[chosen].Points,
		"data-change", string(action.GradeFillPoints), "data-arg", number+" ", "data-testid", string(action.GradeFillPoints)+"-"+number)
}

func drawChanges(b *ui.Builder, changes []table.Change) {
	if len(changes) == 0 {
		return
	}
	b.Add("card", "changes", "div", "class", "grades changes", "role", "region", "aria-label", "Cells that change", "tabindex", "0")
	b.Add("changes", "changes.table", "table")
	b.Add(b.Add("changes.table", "changes.head", "thead"), "changes.headings", "tr")
	for i, heading := range table.ChangeHeadings {
		b.Text("changes.headings", "changes.heading."+strconv.Itoa(i), "th", heading, "scope", "col")
	}
	b.Add("changes.table", "changes.body", "tbody", "translate", "no")
	for i := range min(len(changes), gradeRowsMax) {
		key := b.Add("changes.body", "changes."+strconv.Itoa(i), "tr", "data-testid", "fill-change")
		for column, text := range changes[i].Cells() {
			b.Text(key, key+"."+strconv.Itoa(column), "td", "")
			b.LastElement().Text = text // The teacher's texts are not translated.
		}
	}
	if more := len(changes) - gradeRowsMax; more > 0 {
		text := say.Count(more, "{n} more cell changes. The command glassraft grade lists them all.", "{n} more cells change. The command glassraft grade lists them all.")
		b.Text("card", "changes.more", "p", text, "class", "hint")
	}
}
