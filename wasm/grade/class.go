package grade

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

type classList struct {
	*columns // has one row for each student
	source   string
	students []student
	personal []int        // the result of personalColumns
	logins   []int        // columns whose cells look like logins, although the header doesn't say so
	rowsOf   [][]sheetRow // each student's rows; a student may be listed more than once
	headers  []sheetRow   // repeated header rows, which begin further sections
	skipped  []sheetRow   // rows that were skipped as titles, but might be students

	isCanvas    bool     // the list was exported from Canvas
	pointsRow   sheetRow // a row such as "Points Possible", if there is one
	decimalSign string

	sheets   int   // the number of sheets with students
	sheet    sheet // all rows of the first such sheet
	original originalCSV
	width    int // for CSV, the number of cells in the header row
}

// readClass reads a class list. names are the students' names from the submissions, which help to tell students
// from titles.
func (r *reader) readClass(f File, names []string) (*classList, error) {
	sheets, original, err := r.readSheets(f)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(sheets, func(rows sheet) bool { return findClassHeader(rows) >= 0 }) {
		sheets = slices.DeleteFunc(sheets, func(rows sheet) bool { return findClassHeader(rows) < 0 })
	}
	k := &classList{source: clean(f.Name, sourceLengthMax), original: original}
	for _, rows := range slices.DeleteFunc(sheets, func(rows sheet) bool { return len(rows) == 0 }) {
		k.sheets++
		c := classColumns(rows)
		switch second := c.secondList(); {
		case second >= 0:
			return nil, sideBySideError{say.Error("it has two lists side by side, the second in column {column}, so a grade could go to the wrong student; put one list below the other", say.Verbatim(letterOf(second)))}
		case k.columns == nil:
			k.columns, k.sheet = c, rows
			for _, row := range rows[:len(rows)-len(c.rows)] {
				k.width = max(k.width, row.width)
			}
		case slices.Equal(c.roles, k.roles):
			k.rows = append(k.rows, c.rows...)
		default:
			return nil, say.Error("its sheets have different columns; save the one with the students as a file of its own")
		}
	}
	if k.columns != nil {
		k.extractStudents(names)
	}
	switch {
	case len(k.students) == 0 && k.columns != nil && slices.ContainsFunc(k.roles, role.identifies):
		return nil, say.Error("it has no rows with students")
	case len(k.students) == 0:
		return nil, say.Error("it has no column with the names, ids or addresses of students")
	case len(k.students) > itemsMax:
		return nil, say.Error("it has more than {limit} students", itemsMax)
	}
	k.decimalSign = cmp.Or(findDecimalSign(k.sheet), original.usualDecimalSign())
	students := say.Count(len(k.students), "{n} student", "{n} students")
	r.note(table.AboutClass, false, say.Fill("The class list {file} has {students}: {columns}.", say.Verbatim(k.source), students, k.describe()))
	for _, row := range k.skipped {
		text := strings.Join(row.filled(k.personal), " ")
		r.note(table.AboutClass, false, say.Fill("The row “{name}” has no number, id or address, so it is not taken for a student.", quoted(text)))
	}
	return k, nil
}

// readSheets returns the sheets of one of the teacher's files. It returns errEncoding if the teacher has yet to choose
// the file's encoding.
func (r *reader) readSheets(f File) (sheets []sheet, o originalCSV, err error) {
	content, err := read(f)
	if err != nil {
		return nil, o, err
	}
	if isZip(content) {
		a, err := openArchive(content, 0, validUTF8)
		if err == nil {
			sheets, err = a.sheets()
		}
		return sheets, o, err
	}
	if r.Encoding == "" && !isUnicode(content) {
		return nil, o, cmp.Or(checkFormat(content), errEncoding)
	}
	text, err := r.decode(f.Name, content)
	if err != nil {
		return nil, o, err
	}
	asCells := text
	if strings.Contains(text, " <") {
		asCells = nameWithAddress.ReplaceAllString(text, "$1\t$2")
	}
	if asCells != text || isMarkup(text) {
		sheets, err = textSheets(asCells)
		return sheets, o, err
	}
	rows, l, err := parseCSV(text)
	return []sheet{rows}, originalCSV{content, r.encodingOf(content), text, l}, err
}

// nameWithAddress matches a line such as "Kim Lee <kim@uni.example>".
var nameWithAddress = regexp.MustCompile(`(?m)^"?([^<>"\t\n]+?)"? <([^<>\s]+@[^<>\s]+)>[,; ]*\r?$`)

// classColumns finds the role of each column in a class list, from its header or else from its cells.
func classColumns(rows sheet) *columns {
	at := findClassHeader(rows)
	if at < 0 {
		at = guessClassHeader(rows)
	}
	if at < 0 {
		rows = splitListNumbers(rows)
	}
	c := readHeader(rows, at)
	if id := canvasIDColumn(c.header); id >= 0 {
		c.roles[id] = roleID // even if the IDs are small
		return c
	}
	take := func(as role, matches func(string) bool) {
		if slices.Contains(c.roles, as) {
			return
		}
		for _, i := range c.unknownWith(matches) {
			if c.differsInMostRows(i) && !c.isRowCounter(i) {
				c.roles[i] = as
				return
			}
		}
	}
	take(roleMail, looksLikeAddress)
	take(roleID, looksLikeID)
	if !c.has(role.isName) {
		take(roleName, looksLikeName)
		i := slices.Index(c.roles, roleName)
		hasNeighbour := i >= 0 && slices.Contains(c.unknownWith(looksLikeName), i+1)
		if hasNeighbour && (c.mostly(i, isPartOfName) || len(c.roles) == 2 && c.differsInMostRows(i+1)) {
			c.roles[i], c.roles[i+1] = roleFirstName, roleLastName
		}
	}
	return c
}

// numberedItem matches an item of a numbered list, such as "3. Kim Lee".
var numberedItem = regexp.MustCompile(`^(\d+)[.)、．\s]\s*(\pL.*)$`)

// splitListNumbers gives the numbers of a numbered list a column of their own.
func splitListNumbers(rows sheet) sheet {
	if !(&columns{rows: rows}).mostly(0, numberedItem.MatchString) {
		return rows
	}
	rows = slices.Clone(rows)
	for i, row := range rows {
		first := []string{"", row.cell(0)}
		if match := numberedItem.FindStringSubmatch(row.cell(0)); match != nil {
			first = match[1:]
		}
		rows[i].cells = slices.Concat(first, row.cells[1:])
	}
	return rows
}

// findClassHeader is a stricter findHeader, because a student could be called Sid or Link. A row with just one known
// column header is accepted only if that header identifies students and each row above it has a single cell.
func findClassHeader(rows sheet) int {
	at := findHeader(rows)
	if at < 0 || countKnownHeadings(rows[at]) > 1 {
		return at
	}
	followsStudent := slices.ContainsFunc(rows[:at], func(row sheetRow) bool { return len(row.cells) > 1 })
	if followsStudent || !slices.ContainsFunc(rows[at].cells, func(cell string) bool { return roleOf(cell).identifies() }) {
		return -1
	}
	return at
}

func looksLikeID(cell string) bool {
	hasDigit := strings.ContainsFunc(cell, unicode.IsDigit)
	return isShortValue(cell) && hasDigit && len(cell) >= idLengthMin && !strings.ContainsAny(strings.TrimSuffix(cell, ".0"), " .,/@=")
}

// guessClassHeader returns the index of the first row that has words above a column of IDs or email addresses, or -1.
// Title rows may precede it.
func guessClassHeader(rows sheet) int {
	const titlesMax = 10
	identifies := func(cell string) bool { return looksLikeID(cell) || looksLikeAddress(cell) }
	for at := range min(len(rows)-1, titlesMax) {
		below := &columns{rows: rows[at+1:]}
		hasHeading := false
		for i, cell := range rows[at+1].cells[:min(len(rows[at+1].cells), columnsMax)] {
			switch {
			case !identifies(cell) || !below.mostly(i, identifies):
			case identifies(rows[at].cell(i)):
				return -1 // This row is already a student.
			case looksLikeName(rows[at].cell(i)):
				hasHeading = true
			}
		}
		if hasHeading {
			return at
		}
	}
	return -1
}

func (c *columns) differsInMostRows(i int) bool {
	values := map[string]bool{}
	for _, row := range c.rows {
		values[row.cell(i)] = true
	}
	return 2*len(values) > len(c.rows)
}

// isPartOfName reports whether a cell is only a first or a last name.
func isPartOfName(cell string) bool {
	isWholeName := len([]rune(cell)) > 2 && strings.ContainsFunc(cell, isEastAsian)
	return !strings.Contains(cell, " ") && !isWholeName
}

// canvasIDColumn returns the column of Canvas's own IDs, or -1 if a header isn't from Canvas. If the teacher has moved
// the columns, those that begin with SIS still give it away.
func canvasIDColumn(header []string) int {
	index := func(heading string) int {
		return slices.IndexFunc(header, func(cell string) bool { return strings.EqualFold(cell, heading) })
	}
	name, id := max(index("Student"), index("LastName")), index("ID")
	isInOrder := name == 0 && id < index("Section")
	hasSIS := name >= 0 && max(index("SIS User ID"), index("SIS Login ID")) >= 0
	if id < columnsMax && (isInOrder || hasSIS) {
		return id
	}
	return -1
}

// findClass looks for the class list among the submitted files, and returns it with the remaining submissions. It must
// be a top-level file without results, whose column headers identify students. If several files qualify, a student may
// have handed one in, so the teacher must choose.
func (r *reader) findClass(files []File, submissions []submission) (found []File, rest []submission) {
	isFruitless := map[string]bool{}
	for _, sub := range submissions {
		isFruitless[sub.source] = sub.parsed == nil && sub.student.isZero() && !strings.Contains(sub.source, "/")
	}
	for _, f := range files {
		if !isFruitless[f.Name] {
			continue
		}
		const studentsMin = 2
		k, err := newReader(r.Settings).readClass(f, nil)
		isList := err == nil && findHeader(sheet{{cells: k.header}}) == 0 && len(k.students) >= studentsMin
		if isList || errors.As(err, new(sideBySideError)) {
			found = append(found, f)
		}
	}
	if len(found) > 1 {
		r.note(table.AboutClass, true, say.Text("Several files look like a class list. Choose yours."))
		return nil, submissions
	}
	return found, slices.DeleteFunc(submissions, func(sub submission) bool { return len(found) == 1 && sub.source == found[0].Name })
}
