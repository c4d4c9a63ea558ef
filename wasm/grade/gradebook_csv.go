package grade

import (
	"cmp"
	"regexp"
	"slices"

	"glassraft/wasm/grade/table"
)

// moodleGradeItem matches a column header of Moodle's gradebook: "Course total (Real)" in English, or an activity such
// as "Aufgabe: Blatt 3 (Punkte)" in any language.
var moodleGradeItem = regexp.MustCompile(`\((Real|Percentage|Letter)\)$|^[^:：\d]+[:：].* \([^()\d]+\)$`)

// lms returns "Canvas" or "Moodle" if that LMS exported the list, and otherwise "". Both would accept the gradebook's
// CSV as an import, and erase a grade for each empty cell. That is from Canvas's gradebook_importer.rb, and Moodle's
// load_data.php and importgradeslib.php.
func (k *classList) lms() string {
	isMaximum := func(heading string) bool { return isMaximumOf(heading, "") }
	isWorksheet := participant.MatchString(k.students[0].id()) && slices.ContainsFunc(k.header, isMaximum)
	switch {
	case k.isCanvas:
		return "Canvas"
	case k.isMoodleExport(), isWorksheet, slices.ContainsFunc(k.header, moodleGradeItem.MatchString):
		return "Moodle"
	}
	return ""
}

// csv returns the gradebook as CSV, starting with the class list's identifying columns.
func (g *gradebook) csv(book *table.Gradebook) string {
	k := g.roster
	kept := k.where(func(_ int, r role) bool { return r.identifies() })
	var header []string
	for _, i := range kept {
		header = append(header, asText(cmp.Or(k.heading(i), defaultHeadings[k.roles[i]])))
	}
	for _, heading := range book.Challenges {
		header = append(header, asText(heading))
	}
	lines := [][]string{append(header, "total", "note")}
	for n, s := range book.Students {
		var cells []string
		for _, i := range kept {
			cell := asID(k.rows[n].cell(i))
			if k.roles[i].isName() {
				cell = asText(k.rows[n].cell(i))
			}
			cells = append(cells, cell)
		}
		lines = append(lines, slices.Concat(cells, s.Scores, []string{s.Total, asText(s.Note)}))
	}
	return formatCSV(lines)
}

// defaultHeadings are for a class list without a header row, where we can't tell first names from last names.
var defaultHeadings = [roleOther + 1]string{roleName: "name", roleFirstName: "name 1", roleLastName: "name 2", roleMail: "email", roleID: "id"}
