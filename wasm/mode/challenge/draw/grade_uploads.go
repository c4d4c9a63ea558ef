package draw

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/grade/table"
	"glassraft/wasm/mode/challenge/grades"
	"glassraft/wasm/ui"
)

// studentOptionsMax limits the total number of options in the menus of students. If a large class is graded with the
// wrong class list, every upload gets a menu, and there would be millions of options.
const studentOptionsMax = 10_000

// drawUploads draws the uploads that need the teacher's attention, each with menus for choosing the students who get
// credit for it.
func drawUploads(b *ui.Builder, g *grades.Model) {
	book, picked := g.Table.Gradebook, g.Picked
	for _, batch := range book.Batches() {
		drawBatch(b, book, batch)
	}
	shown, more := uploadsToShow(book, picked)
	if len(shown) > 0 {
		b.Add("card", "gradebook.uploads", "ul", "class", "against uploads", "aria-label", "Results to check", "tabindex", "0")
	}
	for _, index := range shown {
		drawUpload(b, book, index)
	}
	if more > 0 {
		text := say.Count(more, "{n} more result needs a look. Choose it below.", "{n} more results need a look. Choose them below.")
		b.Text("card", "gradebook.uploads.more", "p", text, "class", "hint")
	}
	if len(book.Uploads) == 0 {
		return
	}
	row := b.Add("card", "gradebook.pick", "div", "class", "settings")
	label := b.Add(row, "gradebook.pick.label", "label")
	b.Text(label, label+".text", "span", "Give another result to a student or a group")
	chosen := slices.IndexFunc(book.Uploads, func(u table.Upload) bool { return u.Key == picked })
	menu := b.Control(label, label+".select", "select", strconv.Itoa(chosen), "data-change", string(action.GradePick), "data-testid", string(action.GradePick))
	b.Text(menu, menu+".none", "option", "Choose a result", "value", grades.None)
	for i, u := range book.Uploads[:min(len(book.Uploads), gradeRowsMax)] {
		drawOption(b, menu, i, u.Who+" ("+u.Source+")")
	}
	if book.Assigned != "" {
		drawGradesButton(b, row, action.SaveAssigned, "", "Save your choices for the command line", "")
	}
}

// uploadsToShow returns the indexes of the uploads that get menus, and the number that were omitted because of
// studentOptionsMax. Uploads that wait for the teacher have priority, so answering one makes room for the next.
func uploadsToShow(book *table.Gradebook, picked string) (shown []int, more int) {
	var waiting, settled []int
	batched := slices.Concat(book.Batches()...)
	for i, u := range book.Uploads {
		switch {
		case u.Key == picked:
			shown = append(shown, i)
		case slices.Contains(batched, i):
		case u.IsWaiting():
			waiting = append(waiting, i)
		case u.IsAssigned || u.Why != "":
			settled = append(settled, i)
		}
	}
	options := 0
	for _, i := range slices.Concat(waiting, settled) {
		if options > studentOptionsMax {
			more++
			continue
		}
		shown = append(shown, i)
		options += (len(book.Uploads[i].Students) + 1) * len(book.Students)
	}
	slices.Sort(shown)
	return shown, more
}

// drawUpload draws the answers to an upload's question, a menu for each credited student, and one more menu
// for adding a student.
func drawUpload(b *ui.Builder, book *table.Gradebook, index int) {
	u, number := &book.Uploads[index], strconv.Itoa(index)
	who, source := say.Verbatim(u.Who), say.Verbatim(u.Source)
	text, testID := say.Sentences(say.Fill("{source} counts for the students chosen here.", source), u.Why), "gradebook-upload"
	switch {
	case len(u.Likely) > 0:
		text, testID = book.Question(u), "gradebook-question"
	case len(u.Students) == 0:
		text, testID = say.Fill("{who} ({source}) doesn’t count. {reason}", who, source, u.Why), "gradebook-unmatched"
	}
	key := b.Add("gradebook.uploads", "gradebook.upload."+number, "li", "class", "asks")
	b.Text(key, key+".text", "span", text, "data-testid", testID)
	drawAnswers(b, key, book, index)
	for place, chosen := range append(slices.Clip(u.Students), -1) {
		menu := b.Control(key, key+"."+strconv.Itoa(place), "select", strconv.Itoa(chosen),
			"aria-label", say.Fill("Student {number} of {source}", place+1, source),
			"data-change", string(action.GradeAssign), "data-arg", fmt.Sprintf("%d %d ", index, place),
			"data-testid", fmt.Sprintf("%s-%d-%d", action.GradeAssign, index, place))
		b.Text(menu, menu+".none", "option", ui.Either(chosen < 0, say.Text("Add a student"), say.Text("Nobody")), "value", grades.None)
		for i, s := range book.Students {
			if i == chosen || !slices.Contains(u.Students, i) {
				drawOption(b, menu, i, s.Label())
			}
		}
	}
	if u.IsAssigned {
		drawGradesButton(b, key, action.GradeUnassign, number, "Undo", "")
	}
}

// drawAnswers draws the buttons that credit all of an upload's likely students, only one of them, or none. Each settles
// the question.
func drawAnswers(b *ui.Builder, parent string, book *table.Gradebook, index int) {
	u, number := &book.Uploads[index], strconv.Itoa(index)
	drawAnswer := func(name string, label say.Text, students ...int) {
		b.Text(parent, parent+".accept."+name, "button", label, "type", "button", "class", "accept",
			"data-act", string(action.GradeAccept), "data-arg", number+" "+formatIndexes(students), "data-testid", "grade-accept-"+number+"-"+name)
	}
	var template say.Text = "Yes, credit {student}"
	if len(u.Likely) > 1 {
		drawAnswer("all", ui.Either(len(u.Likely) == 2, say.Text("Yes, credit both"), say.Fill("Yes, credit all {count}", len(u.Likely))), u.Likely...)
		template = ui.Either(len(u.Students) == 0, say.Text("Credit only {student}"), say.Text("Add only {student}"))
	}
	for _, i := range u.Likely {
		drawAnswer(strconv.Itoa(i), say.Fill(template, say.Verbatim(book.Students[i].Who)), i)
	}
	if u.IsWaiting() && !u.IsAssigned {
		drawAnswer("none", ui.Either(len(u.Students) == 0, say.Text("Credit nobody"), say.Text("Add nobody")))
	}
}

// formatIndexes returns indexes for an action's argument, each followed by a space.
func formatIndexes(indexes []int) string {
	var text strings.Builder
	for _, i := range indexes {
		text.WriteString(strconv.Itoa(i) + " ")
	}
	return text.String()
}

// drawOption draws an option whose text is not translated.
func drawOption(b *ui.Builder, menu string, index int, text string) {
	b.Text(menu, menu+"."+strconv.Itoa(index), "option", "", "value", strconv.Itoa(index), "translate", "no")
	b.LastElement().Text = text
}
