package grade

import (
	"cmp"
	"regexp"
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

// canvasAssignment matches the column header of an assignment in Canvas, such as "Homework 3 (8812)".
var canvasAssignment = regexp.MustCompile(`^(.*) \(\d+\)$`)

// moodleGradeItem matches a Moodle column header such as "Assignment: Homework 3 (Real)". Only activities have the
// prefix before the colon.
var moodleGradeItem = regexp.MustCompile(`^([^:：]+[:：] ?)?(.*) \([^()]+\)$`)

// findColumn finds the column with the challenge's title in a class list from Canvas or Moodle. Canvas will import into
// that column, so the assignment adopts its header and points. In Moodle, the teacher chooses the column during the
// import, and the export doesn't state the points.
func (a *assignment) findColumn(k *classList) {
	var found []int
	for i, heading := range k.header {
		ofCanvas, ofMoodle := canvasAssignment.FindStringSubmatch(heading), moodleGradeItem.FindStringSubmatch(heading)
		isInCanvas := k.isCanvas && ofCanvas != nil && ofCanvas[1] == a.heading
		isInMoodle := k.isMoodle && ofMoodle != nil && slices.Contains([]string{ofMoodle[2], ofMoodle[1] + ofMoodle[2]}, a.heading)
		if isInCanvas || isInMoodle {
			found = append(found, i)
		}
	}
	switch {
	case len(found) == 0:
	case len(found) > 1 && k.isCanvas:
		// With the title alone, Canvas would import into the first of these columns.
		a.ambiguousColumns, a.heading = found, a.heading+" (new)"
	case k.isCanvas:
		a.column, a.heading = found[0], k.header[found[0]]
		if points, is := k.statedPoints(a.column); is {
			a.points = points
		}
	case len(found) > 1:
		a.ambiguousColumns = found
	default:
		a.column = found[0]
	}
}

// csv returns the gradebook as CSV, starting with the class list's identifying columns. The notes are omitted for
// Canvas, which treats any other column as an assignment unless its header marks it as a total.
func (g *gradebook) csv(book *table.Gradebook) string {
	k := g.roster
	kept := k.keptColumns()
	var header []string
	for _, i := range kept {
		header = append(header, asText(cmp.Or(k.heading(i), defaultHeadings[k.roles[i]])))
	}
	for _, heading := range book.Challenges {
		header = append(header, asText(heading))
	}
	lines := [][]string{append(header, "total", "note")}
	if k.isCanvas {
		points := append([]string{"    Points Possible"}, make([]string, len(kept)-1)...)
		for _, each := range g.assignments {
			points = append(points, formatPoints(each.points))
		}
		lines = [][]string{append(header, "total (Current Points)"), append(points, "(read only)")}
	}
	for n, s := range book.Students {
		if g.isLeftOut(s) {
			continue
		}
		var cells []string
		for _, i := range kept {
			cell := asID(k.rows[n].cell(i))
			if k.roles[i].isName() {
				cell = asText(k.rows[n].cell(i))
			}
			cells = append(cells, cell)
		}
		for _, score := range s.Scores {
			cells = append(cells, asID(score)) // A grade from an LMS may be any text.
		}
		cells = append(cells, s.Total)
		if !k.isCanvas {
			cells = append(cells, asText(s.Note))
		}
		lines = append(lines, cells)
	}
	return formatCSV(lines)
}

// defaultHeadings are for a class list without a header row, where we can't tell first names from last names.
var defaultHeadings = [roleOther + 1]string{roleName: "name", roleFirstName: "name 1", roleLastName: "name 2", roleMail: "email", roleID: "id"}

// isLeftOut reports whether the CSV omits a student. In Canvas and Moodle, an empty cell erases a grade, while a
// missing row changes nothing. For Moodle, a student with a note is kept if the class list shows that there is no grade
// to erase. The CSV for Canvas has no notes.
func (g *gradebook) isLeftOut(s table.Student) bool {
	hasScore := slices.ContainsFunc(s.Scores, func(score string) bool { return score != "" })
	knowsGrades := !slices.ContainsFunc(g.assignments, func(a assignment) bool { return a.column < 0 })
	keepsNote := s.NeedsLook && g.roster.isMoodle && knowsGrades
	return g.roster.lms() != "" && !hasScore && !keepsNote
}

const exportAgain say.Text = "If you have changed a grade since you exported the class list, export it again. Otherwise the import undoes your change."

// warnings returns what the teacher must know so that an import overwrites no grade by surprise. The advice here and in the manual is from
// Canvas's gradebook_importer.rb, Moodle's load_data.php, importgradeslib.php and locallib.php, and D2L's "Importing grades".
func (g *gradebook) warnings(book *table.Gradebook) (all []string) {
	k := g.roster
	if k.lms() == "" {
		all = append(all, say.Text("This new file is meant for the gradebooks of Canvas and Moodle. "+
			"For any other system, or for Moodle's grading worksheet, choose a column to fill in your own file."))
	}
	for _, a := range g.assignments {
		switch {
		case a.ambiguousColumns != nil:
			all = append(all, say.Fill("Several columns are called “{title}”. Which is meant: {columns}? "+
				"Choose it as the column to fill, or import the scores as a new column.", a.title, say.Alternatives(k.describeColumns(a.ambiguousColumns))))
		case a.points == 0:
			all = append(all, say.Fill("“{title}” is worth 0 points in Canvas, so a solution gets 0. To give more, choose it as the column to fill, "+
				"and choose the points.", a.title))
		case a.column < 0 && k.isCanvas:
			all = append(all, say.Fill("Canvas has no assignment “{title}”, so its import will ask you for one. Let it create a new one. "+
				"In an existing one, the grades would be replaced by 1 or 0, or erased by an empty cell.", a.heading))
		case a.column < 0:
			all = append(all, say.Fill("Import “{title}” as a new column. "+
				"In an existing one, the grades would be replaced by 1 or 0, or erased by an empty cell.", a.heading))
		case k.isMoodle:
			all = append(all, say.Fill("Import “{title}” only into “{column}”, whose grades it keeps, or as a new grade item. "+
				"A solution is worth 1 point, whatever the maximum in Moodle is.", a.heading, say.Verbatim(k.label(a.column))))
		}
	}
	if slices.ContainsFunc(g.assignments, func(a assignment) bool { return a.column >= 0 }) {
		all = append(all, exportAgain)
	}
	leftOut, unclear := 0, 0
	for _, s := range book.Students {
		if !g.isLeftOut(s) {
			continue
		}
		leftOut++
		if s.NeedsLook {
			unclear++
		}
	}
	if leftOut > 0 {
		all = append(all, say.Count(leftOut,
			"The CSV leaves out {n} student without a score, because an empty cell would erase a grade.",
			"The CSV leaves out {n} students without a score, because an empty cell would erase a grade."))
	}
	if unclear > 0 {
		all = append(all, say.Count(unclear,
			"{n} student who is left out may have handed something in, so read their note.",
			"{n} students who are left out may have handed something in, so read their notes."))
	}
	return all
}

// fillWarnings is like warnings, but for a filled-in class list.
func (g *gradebook) fillWarnings(filled *table.Filled) []string {
	all := []string{exportAgain}
	if filled.IsConverted {
		all = append(all, say.Text("Your class list comes back as CSV in UTF-8, with the values of its cells, but no formats or formulas."))
	}
	var formulas []int
	for _, row := range g.roster.sheet {
		formulas = append(formulas, row.formulas...)
	}
	if len(formulas) > 0 && len(filled.Changes) > 0 {
		columns := say.List(g.roster.describeColumns(union(formulas)))
		all = append(all, say.Fill("The formulas in {columns} keep their old values. Any that depend on the new grades are out of date.", columns))
	}
	sums := map[int]float64{}
	for _, a := range g.assignments {
		if a.column < 0 {
			continue
		}
		stated, isStated := g.roster.statedPoints(a.column)
		fitted := sums[a.column] <= stated
		sums[a.column] += a.points
		if isStated && fitted && sums[a.column] > stated {
			heading := say.Verbatim(g.roster.label(a.column))
			all = append(all, say.Fill("You give more than the {points} that “{column}” is worth.", formatPoints(stated), heading))
		}
	}
	return all
}
