package grade

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// extractStudents fills in k.students, and reduces k.rows to one row per student. For names, see readClass.
func (k *classList) extractStudents(names []string) {
	k.isCanvas = canvasIDColumn(k.header) >= 0
	if !k.isCanvas && k.isMoodleExport() && len(k.header) <= len(k.roles) {
		k.roles[len(k.header)-1] = roleOther // Moodle's timestamps can be mistaken for IDs.
	}
	k.mergeSubheadings()
	k.logins = slices.DeleteFunc(k.unknownWith(looksLikeLogin), k.hasRepeats)
	k.personal = k.personalColumns()
	rows, isLabel := k.rows, k.findLabels(names)
	k.rows = nil
	places, isShared := map[string]int{}, k.findSharedIDs(rows)
	for i, row := range rows {
		s := k.student(row)
		if s.name == "" && looksLikeName(s.id()) && !isPartOfName(s.id()) {
			s.name = s.id() // Some LMSs let the teacher identify students by their names.
		}
		first, isSeen := places[s.key()]
		switch {
		case k.isHeader(row):
			k.headers = append(k.headers, row)
		case isLabel[i] || s.isZero():
			k.recordLabelRow(row)
		case k.isCanvas && isSameName(s.name, "Test Student"):
		case isSeen && s.key() != "" && !isShared[idsOf(s)]: // one student in two sections
			k.rowsOf[first] = append(k.rowsOf[first], row)
		default:
			places[s.key()] = len(k.students)
			k.rows, k.students = append(k.rows, row), append(k.students, s)
			k.rowsOf = append(k.rowsOf, []sheetRow{row})
		}
	}
}

// mergeSubheadings handles a header with two rows: if a cell of the first row seems to span several columns, the second
// row's cells become the column headers.
func (k *classList) mergeSubheadings() {
	if len(k.rows) == 0 || !k.student(k.rows[0]).isZero() {
		return
	}
	row, header := k.rows[0], padded(slices.Clone(k.header), len(k.rows[0].cells))
	isSpanned := false
	for i, cell := range row.cells {
		beginsSpan := cell != "" && k.heading(i) != "" && k.heading(i+1) == ""
		isSpanned = isSpanned || beginsSpan && strings.ContainsFunc(row.cell(i+1), unicode.IsLetter)
		header[i] = cmp.Or(cell, header[i])
	}
	if isSpanned {
		k.header, k.rows = header, k.rows[1:]
	}
}

func idsOf(s student) string { return s.mail + "\n" + strings.Join(s.ids, "\n") }

// findSharedIDs returns the set of idsOf values that appear with more than one name, and so identify nobody.
func (k *classList) findSharedIDs(rows sheet) map[string]bool {
	isShared, names := map[string]bool{}, map[string]string{}
	for _, row := range rows {
		s := k.student(row)
		ids := idsOf(s)
		if name, is := names[ids]; is && name != s.name {
			isShared[ids] = true
		}
		names[ids] = s.name
	}
	return isShared
}

// isHeader reports whether a row repeats the header row, judging by the personal columns.
func (k *classList) isHeader(row sheetRow) bool {
	return slices.ContainsFunc(row.filled(k.personal), func(cell string) bool {
		return slices.ContainsFunc(k.personal, func(i int) bool { return strings.EqualFold(cell, k.heading(i)) })
	})
}

// findLabels reports for each row whether it is a title, a total or the like, instead of a student. Such a row
// typically has a known label, or lies above or below a section's students and fills only one of the personal columns.
// A row whose name appears on a submission is normally kept as a student.
func (k *classList) findLabels(names []string) []bool {
	var complete []int
	for i, row := range k.rows {
		if len(row.filled(k.personal)) > 1 {
			complete = append(complete, i)
		}
	}
	isLabel := make([]bool, len(k.rows))
	handedIn := map[string]bool{}
	for _, name := range names {
		handedIn[sortedWords(name)] = true
	}
	for i, row := range k.rows {
		cells := slices.DeleteFunc(row.filled(k.personal), func(cell string) bool { return isPlaceholder(cell) || len(words(cell)) == 0 })
		hasHandedIn := slices.ContainsFunc(cells, func(cell string) bool { return handedIn[sortedWords(cell)] })
		isLabel[i] = len(cells) == 0 || (isSummary(cells) || k.isTotal(row)) && !hasHandedIn
		if isLabel[i] || len(cells) != 1 {
			continue
		}
		isID := looksLikeAddress(cells[0]) || looksLikeID(cells[0])
		precedesHeader := i+1 < len(k.rows) && k.isHeader(k.rows[i+1])
		isOutside := 2*len(complete) >= len(k.rows) && (i < complete[0] || i > complete[len(complete)-1] || precedesHeader)
		isTitle := !isID && (isOutside || sectionTitle.MatchString(strings.Join(words(cells[0]), " ")))
		lacksCanvasID := k.isCanvas && k.student(row).id() == ""
		isLabel[i] = lacksCanvasID || isTitle && !hasHandedIn
	}
	return isLabel
}

// countInLabel matches the "25" and the "students" in a label such as "Total 25 students".
var countInLabel = regexp.MustCompile(`\b\d{1,3}\b|\b[Ss]tudents\b`)

// isSummary reports whether cells contain just a known label and perhaps small numbers, as in "Total 25".
func isSummary(cells []string) bool {
	return labelOf(countInLabel.ReplaceAllString(strings.Join(slices.Compact(slices.Clone(cells)), " "), "")) != labelNone
}

func sortedWords(name string) string {
	return strings.Join(slices.Sorted(slices.Values(words(name))), " ")
}

// looksLikeLogin reports whether a cell is a long ID or a word in lower case. Grades are neither.
func looksLikeLogin(cell string) bool {
	isLowerCase := cell == strings.ToLower(cell) && strings.ContainsFunc(cell, unicode.IsLower)
	return isLowerCase && !strings.Contains(cell, " ") || len(cell) >= longNumberDigitsMin && looksLikeID(cell)
}

// hasRepeats reports whether two different students have the same value in a column.
func (k *classList) hasRepeats(column int) bool {
	firstRows := map[string]sheetRow{}
	for _, row := range k.rows {
		key := idKey(row.cell(column))
		if first, is := firstRows[key]; is && key != "" && !k.isSameStudent(first, row) {
			return true
		}
		firstRows[key] = row
	}
	return false
}

func (k *classList) isSameStudent(a, b sheetRow) bool {
	key := k.student(a).key()
	return key != "" && key == k.student(b).key()
}

// personalColumns returns the columns that distinguish students: identifiers and row numbers.
func (k *classList) personalColumns() []int {
	isNumbered := k.isRowCounter(0)
	return k.where(func(i int, r role) bool {
		return r.identifies() || slices.Contains(k.logins, i) || i == 0 && isNumbered
	})
}

// recordLabelRow records a row that is not a student.
func (k *classList) recordLabelRow(row sheetRow) {
	label := row.cell(slices.IndexFunc(row.cells, func(cell string) bool { return cell != "" }))
	text := strings.Join(row.filled(k.personal), " ")
	if (labelOf(label) == labelPoints || labelOf(text) == labelPoints) && k.pointsRow.cells == nil {
		k.pointsRow = row
	}
	mayNameSomebody := strings.ContainsFunc(text, unicode.IsLetter) || looksLikeID(text)
	if mayNameSomebody && labelOf(text) == labelNone && !k.isTotal(row) {
		k.skipped = append(k.skipped, row)
	}
}

// unixTime matches a time in seconds since 1970.
var unixTime = regexp.MustCompile(`^[12]\d{9}$`)

// isMoodleExport reports whether the last column has a Unix time in every row, as a Moodle export does in any language.
// IDs can look the same, so the column's header must not be that of an identifier, and another column must have the IDs
// or email addresses.
func (k *classList) isMoodleExport() bool {
	last := len(k.header) - 1
	if last < 0 || len(k.rows) == 0 || roleOf(k.header[last]).identifies() {
		return false
	}
	others := k.roles[:min(last, len(k.roles))]
	hasIDs := slices.Contains(others, roleID) || slices.Contains(others, roleMail)
	lacksTime := func(row sheetRow) bool { return !unixTime.MatchString(row.cell(last)) }
	return hasIDs && !slices.ContainsFunc(k.rows, lacksTime)
}
