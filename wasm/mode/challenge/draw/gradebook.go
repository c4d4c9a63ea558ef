package draw

import (
	"slices"
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/grade/table"
	"glassraft/wasm/ui"
)

// drawGradesWithClass draws the grading dialog's content once there is a class list: first the menus for filling it in,
// then what the teacher should check before saving. If a column is chosen, it lists the cells that will change.
// Otherwise it offers to save the gradebook as a report.
func drawGradesWithClass(b *ui.Builder, m *app.Model) {
	g, book := &m.Grades, m.Grades.Table.Gradebook
	drawFills(b, g)
	b.Text("card", "gradebook.status", "p", book.Summary(), "class", "tally", "data-testid", "gradebook-status")
	drawUnreadable(b, g.Table.Unreadable)
	if book.Filled != nil && len(book.Filled.Warnings) > 0 {
		drawImportWarnings(b, book.Filled.Warnings)
	}
	drawGradedChallenges(b, g.Table)
	drawGradeSettings(b, g.Table)
	drawUploads(b, g)
	switch {
	case book.Filled != nil:
		drawChanges(b, book.Filled.Changes)
	case book.LMS != "":
		refusal := say.Fill("The gradebook can't be saved as CSV, because importing it into {platform} could erase grades. "+
			"Fill in a column of your class list instead. To use a new column, first add its header to the list.", say.Verbatim(book.LMS))
		b.Text("card", "gradebook.refusal", "p", refusal, "class", "hint", "data-testid", "gradebook-refusal")
	default:
		row := b.Add("card", "gradebook.save", "div", "class", "beside")
		drawGradesButton(b, row, action.SaveGradebook, "", "Save the gradebook as a report", "")
	}
	drawGradebook(b, book)
	drawGradeInputs(b, m)
	drawGradeError(b, m)
}

// drawGradebook draws the students of the class list with their scores.
func drawGradebook(b *ui.Builder, book *table.Gradebook) {
	b.Add("card", "gradebook", "div", "class", "grades book", "role", "region", "aria-label", "Gradebook", "tabindex", "0")
	b.Add("gradebook", "gradebook.table", "table")
	b.Add(b.Add("gradebook.table", "gradebook.head", "thead"), "gradebook.headings", "tr")
	for i, heading := range book.Headings() {
		b.Text("gradebook.headings", "gradebook.heading."+strconv.Itoa(i), "th", heading, "scope", "col")
	}
	b.Add("gradebook.table", "gradebook.body", "tbody")
	students := book.Students
	if len(students) > gradeRowsMax {
		// Show only the students who need checking, because a filled class list doesn't include their notes.
		students = slices.DeleteFunc(slices.Clone(students), func(s table.Student) bool { return !s.NeedsLook })
	}
	students = students[:min(len(students), gradeRowsMax)]
	for i := range students {
		s := &students[i]
		class := ui.When(s.NeedsLook, "doubtful") + ui.When(s.HasNothing, "absent")
		key := b.Add("gradebook.body", "gradebook."+strconv.Itoa(i), "tr", "class", class, "data-testid", "gradebook-row")
		b.Text(key, key+".who", "th", "", "scope", "row", "translate", "no")
		b.LastElement().Text = s.Who // A name is not translated.
		for column, text := range s.Cells()[1:] {
			b.Text(key, key+"."+strconv.Itoa(column), "td", text)
		}
	}
	if more := len(book.Students) - len(students); more > 0 {
		b.Text("card", "gradebook.more", "p", say.Count(more, "{n} more student isn't shown.", "{n} more students aren't shown."), "class", "hint")
	}
}

func drawImportWarnings(b *ui.Builder, warnings []string) {
	box := b.Add("card", "gradebook.warnings", "div", "class", "before-import", "role", "note")
	b.Text(box, box+".title", "strong", table.BeforeImport, "data-testid", "gradebook-warning")
	for i, text := range warnings {
		b.Text(box, box+"."+strconv.Itoa(i), "p", text, "data-testid", "gradebook-warning")
	}
}

// drawUnreadable lists the files that couldn't be read. The list is near the top of the dialog, because each file may
// contain many results.
func drawUnreadable(b *ui.Builder, files []table.Unreadable) {
	if len(files) == 0 {
		return
	}
	list := b.Add("card", "grades.unreadable", "ul", "class", "against unreadable", "aria-label", "Files that can't be read", "tabindex", "0")
	for i, f := range files[:min(len(files), gradeRowsMax)] {
		text := say.Fill("{name}: {value}", say.Verbatim(f.Source), f.Why)
		b.Text(list, "grades.unreadable."+strconv.Itoa(i), "li", text, "class", "asks", "data-testid", "grades-unreadable")
	}
}
