package draw

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/grade/table"
	"glassraft/wasm/mode/challenge/grades"
	"glassraft/wasm/ui"
)

// gradeRowsMax is how many rows the dialog shows. Each has eight elements, so many more would make the page slow.
const gradeRowsMax = 2000

// challengeCodeHelp is the tooltip for a challenge's code, which is a short fingerprint of the challenge.
const challengeCodeHelp say.Text = "Copies of a challenge have the same code unless their start, goals, moves, budget or right reason differ"

// GradesDialog draws the grading dialog: the table of results, the challenges that they were checked against, and the
// buttons for adding files.
func GradesDialog(b *ui.Builder, m *app.Model) {
	g := &m.Grades
	t, hasRows := g.Table, g.Table != nil && len(g.Table.Rows) > 0
	hasBook := t != nil && t.Gradebook != nil
	b.AddGroup("card", [...]any{t, g.Busy, g.Percent, g.Error, g.Picked, m.Notices.Error, m.Dialogs.Current}, func() {
		b.DialogHeader("Grade results", ui.When(!hasRows, "Drop what your students have handed in anywhere on this page: files, a folder, a zip archive, "+
			"mail, or a spreadsheet with their links. If the challenge isn't one of the course, add its file or its link. "+
			"For a gradebook, add your class list. Nothing leaves this browser."))
		if hasBook {
			drawGradesWithClass(b, m)
		} else {
			drawGradesWithoutClass(b, m)
		}
		status := ui.When(t != nil, say.Text("No results yet"))
		if hasRows {
			status = t.Summary()
		}
		b.Text("card", "grades.status", "p", ui.Either(g.Busy, describeProgress(g), status), "class", "tally", "role", "status", "data-testid", "grades-status")
		if hasRows {
			drawGradeRows(b, t.Rows)
		}
		b.Text("card", "grades.caution", "p", table.Caution, "class", "hint")
		b.DialogFooter("")
		if t != nil || g.Busy {
			drawGradesButton(b, "card.ends", action.ClearGrades, "", "Start over", "")
		}
		if hasRows {
			drawGradesButton(b, "card.ends", action.SaveGrades, "", ui.Either(hasBook, "Save the results", "Save as CSV"), ui.When(!hasBook, "primary"))
		}
		if hasBook {
			drawSaveButton(b, g)
		}
	})
}

func drawGradesWithoutClass(b *ui.Builder, m *app.Model) {
	t := cmp.Or(m.Grades.Table, &table.Answer{})
	drawUnreadable(b, t.Unreadable)
	drawGradeInputs(b, m)
	if m.Grades.Table != nil {
		drawGradedChallenges(b, t)
		drawGradeSettings(b, t)
	}
	drawGradeError(b, m)
}

func drawGradeError(b *ui.Builder, m *app.Model) {
	if failure := cmp.Or(m.Grades.Error, m.Notices.Error); failure != "" {
		b.Text("card", "card.error", "p", failure, "class", "error", "role", "alert", "data-testid", "dialog-error", "data-reveal", failure)
	}
}

func describeProgress(g *grades.Model) string { return say.Fill("Grading … {percent} %", g.Percent) }

// drawGradeInputs draws the controls for adding results, challenges and the class list.
func drawGradeInputs(b *ui.Builder, m *app.Model) {
	g, link := &m.Grades, m.Dialogs.Current.Values[grades.LinkField]
	t, hasRows := g.Table, g.Table != nil && len(g.Table.Rows) > 0
	ways := b.Add("card", "grades.ways", "div", "class", "beside")
	drawGradesButton(b, ways, action.ChooseGradeFiles, "", "Choose results …", "")
	drawGradesButton(b, ways, action.ChooseGradeFiles, browser.ChooseFolder, "Choose a folder …", "")
	class := ui.When(hasRows && t.Unknown > 0, "primary")
	drawGradesButton(b, ways, action.ChooseGradeFiles, browser.ChooseChallenges, "Choose your challenge …", class)
	drawGradesButton(b, ways, action.ChooseGradeFiles, browser.ChooseClass, "Choose your class list …", "")
	if !hasRows || slices.ContainsFunc(t.Rows, func(r table.Row) bool { return r.Unknown || r.Differences != "" }) {
		for i, c := range g.Own {
			label := say.Fill("Use “{title}” ({code})", say.Verbatim(ui.Clip(c.Title, 40)), say.Verbatim(c.CodeAndMark()))
			drawGradesButton(b, ways, action.GradeAgainstOwn, strconv.Itoa(i), label, "own")
		}
	}
	row := b.Add("card", "grades.link", "div", "class", "beside")
	b.Control(row, "grades.link.field", "input", link, "type", "text", "class", "link", "data-input", grades.LinkField, "data-enter", string(action.GradeAgainstLink),
		"aria-label", "Link to your challenge", "placeholder", "Link to your challenge", "data-testid", "grades-link")
	drawGradesButton(b, row, action.GradeAgainstLink, "", "Use this link", "")
}

// drawSaveButton draws the button that saves the filled class list, and a reminder of any open questions. The button only
// looks disabled while its file is not ready, so that it keeps its position and the focus.
func drawSaveButton(b *ui.Builder, g *grades.Model) {
	const id, reminderID = string(action.SaveFilled), "grades-waiting"
	reminder := g.Table.Gradebook.Reminder()
	b.Text("card.ends", id, "button", "Save your file", "type", "button", "class", "primary", "data-act", id, "data-testid", id,
		"aria-disabled", ui.When(!g.CanSaveFilled(), "true"), "aria-describedby", ui.When(reminder != "", reminderID))
	if reminder != "" {
		b.Text("card.ends", "grades.waiting", "p", reminder, "class", "waiting", "id", reminderID, "data-testid", reminderID)
	}
}

func drawGradesButton(b *ui.Builder, parent string, id action.ID, arg string, label say.Text, class string) {
	name := string(id) + ui.When(arg != "", "-"+arg)
	b.Text(parent, name, "button", label, "type", "button", "class", class, "data-act", string(id), "data-arg", arg, "data-testid", name)
}

// drawGradedChallenges lists the challenges that were used for grading, and offers to use the others that were found in
// the files.
func drawGradedChallenges(b *ui.Builder, t *table.Answer) {
	list := b.Add("card", "grades.against", "ul", "class", "against", "aria-label", "Challenges")
	hasClass := slices.ContainsFunc(t.Notes, func(n table.Note) bool { return n.About == table.AboutClass })
	for i, c := range t.Challenges {
		key := b.Add(list, "grades.used."+strconv.Itoa(i), "li", "data-testid", "grades-challenge")
		b.Text(key, key+".title", "strong", say.Fill("Checked against “{title}”", c.Title))
		b.Text(key, key+".source", "span", say.Fill("from {source}", c.Source))
		b.Text(key, key+".code", "code", say.Shown(say.Fill("code {code}", say.Verbatim(c.CodeAndMark()))), "title", challengeCodeHelp)
		if hasClass && c.Script != "" {
			drawGradesButton(b, key, action.GradeAsSet, strconv.Itoa(i), "Add to the gradebook", "")
		}
	}
	for i, c := range t.Offered {
		key := b.Add(list, "grades.offered."+strconv.Itoa(i), "li", "class", "asks", "data-testid", "grades-offered")
		b.Text(key, key+".text", "span", say.Fill("“{title}” in {source} was not used. {reason}", c.Title, c.Source, c.Why))
		drawGradesButton(b, key, action.GradeAgainst, strconv.Itoa(i), "This file is mine: use it", "")
	}
	if t.Unknown > 0 && len(t.Offered) == 0 {
		b.Text(list, "grades.missing", "li", say.Count(t.Unknown, "The challenge of {n} result is missing. Choose its file, or give its link.", "The challenge of {n} results is missing. Choose its file, or give its link."),
			"class", "asks", "data-testid", "grades-missing")
	}
	if t.Claims != nil {
		drawClaims(b, list, t)
	}
	for i, note := range t.Notes {
		b.Text(list, "grades.note."+strconv.Itoa(i), "li", note.Text, "class", ui.Either(note.Asks, "asks", "read"), "data-testid", "grades-note")
	}
}

// drawClaims asks about the results that need another release's meanings. The question stays after it has been
// answered, so that the teacher can change the answer.
func drawClaims(b *ui.Builder, list string, t *table.Answer) {
	key := b.Add(list, "grades.claims", "li", "class", ui.Either(t.Claims.IsOpen, "asks", "read"), "data-testid", "grades-claims")
	b.Text(key, key+".text", "span", t.Claims.Question())
	drawAnswer := func(name string, label say.Text, releases []string) {
		isChosen := !t.Claims.IsOpen && slices.Contains(t.Settings.AlsoMeanings, releases[0])
		b.Text(key, key+"."+name, "button", label, "type", "button", "aria-pressed", strconv.FormatBool(isChosen),
			"data-act", string(action.GradeMeanings), "data-arg", strings.Join(releases, " "), "data-testid", "grade-meanings-"+name)
	}
	drawAnswer("yes", "Give the points", t.Claims.Releases)
	drawAnswer("no", "Give no points", []string{table.NoOtherMeanings})
}

// drawGradeSettings draws the menus that override the worker's guesses about columns, and the menu of encodings.
func drawGradeSettings(b *ui.Builder, t *table.Answer) {
	hasEncoding := slices.ContainsFunc(t.Notes, func(n table.Note) bool { return n.About == table.AboutEncoding })
	if len(t.Columns) == 0 && !hasEncoding {
		return
	}
	row := b.Add("card", "grades.settings", "div", "class", "settings")
	drawMenu := func(id action.ID, label, unset say.Text, chosen string) string {
		key := b.Add(row, string(id), "label")
		b.Text(key, key+".label", "span", label)
		menu := b.Control(key, key+".select", "select", cmp.Or(chosen, grades.Unset), "data-change", string(id), "data-testid", string(id))
		b.Text(menu, menu+".unset", "option", unset, "value", grades.Unset)
		return menu
	}
	drawColumns := func(menu string) {
		for i, column := range t.Columns {
			b.Text(menu, menu+"."+strconv.Itoa(i), "option", "", "value", column, "translate", "no")
			b.LastElement().Text = column
		}
	}
	if len(t.Columns) > 0 {
		drawColumns(drawMenu(action.GradeNameColumn, "Column with the name", "Automatic", t.Settings.NameColumn))
		drawColumns(drawMenu(action.GradeIDColumn, "Column with the id", "Automatic", t.Settings.IDColumn))
	}
	if hasEncoding {
		menu := drawMenu(action.GradeEncoding, "Encoding", "Choose an encoding", t.Settings.Encoding)
		for _, e := range table.Encodings {
			b.Text(menu, menu+"."+e.Name, "option", say.Fill("{language} ({encoding})", e.Label, say.Verbatim(e.Name)), "value", e.Name)
		}
	}
}

func drawGradeRows(b *ui.Builder, rows []table.Row) {
	b.Add("card", "grades", "div", "class", "grades", "role", "region", "aria-label", "Results", "tabindex", "0")
	b.Add("grades", "grades.table", "table")
	b.Add(b.Add("grades.table", "grades.head", "thead"), "grades.headings", "tr")
	// Omit the email column, because the "who" column already shows the address. Show the id column only if a result
	// has an id.
	shown := slices.Index(table.Headings[:], "id")
	if slices.ContainsFunc(rows, func(r table.Row) bool { return r.ID != "" }) {
		shown++
	}
	for _, heading := range table.Headings[:shown] {
		b.Text("grades.headings", "grades.heading."+heading, "th", heading, "scope", "col")
	}
	b.Add("grades.table", "grades.body", "tbody")
	for i := range min(len(rows), gradeRowsMax) {
		row, number := &rows[i], strconv.Itoa(i)
		key := b.Add("grades.body", "grades."+number, "tr", "class", ui.When(row.Solved, "passed")+ui.When(row.IsUndecided, "doubtful")+ui.When(!row.Checked && !row.Unknown, "refused"), "data-testid", "grades-row")
		cells := row.Cells()
		b.Text(key, key+".who", "th", ui.When(row.Script == "", row.Who), "scope", "row", "translate", "no")
		if row.Script != "" {
			drawGradesButton(b, key+".who", action.OpenGraded, number, "", "")
			b.LastElement().Text = row.Who // A name is not translated.
		}
		for column, text := range cells[1:shown] {
			b.Text(key, key+"."+strconv.Itoa(column), "td", text)
		}
	}
	if len(rows) > gradeRowsMax {
		b.Text("card", "grades.more", "p", say.Count(len(rows)-gradeRowsMax, "The CSV has {n} more row.", "The CSV has {n} more rows."), "class", "hint")
	}
}

// drawGradesNavigation draws the buttons that go from an open result back to the grading dialog, or on to the next
// result.
func drawGradesNavigation(b *ui.Builder, parent string, m *app.Model) {
	if m.Grades.Table == nil {
		return
	}
	row := b.Add(parent, "grades.back", "div", "class", "buttons")
	b.Text(row, "grades.back.table", "button", "Back to the table", "type", "button", "data-act", string(action.GradeResults), "data-testid", "grades-back")
	if next := m.Grades.Next; next > 0 {
		b.Text(row, "grades.back.next", "button", "Next result", "type", "button", "data-act", string(action.OpenGraded), "data-arg", strconv.Itoa(next), "data-testid", "grades-next")
	}
}
