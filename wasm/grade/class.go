package grade

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

// class is a class list.
type class struct {
	*columns // its rows are the students'
	source   string
	students []student
	// isCanvas is set for a gradebook from Canvas. points is its row "Points Possible", if it has one.
	isCanvas bool
	points   sheetRow
	isMoodle bool // it is a gradebook from Moodle
}

// readClass reads a class list. names are those that came with the results; they show in which encoding it is.
func (r *reader) readClass(f File, names []string) (*class, error) {
	sheets, err := r.readSheets(f, names)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(sheets, func(rows sheet) bool { return findClassHeader(rows) >= 0 }) {
		sheets = slices.DeleteFunc(sheets, func(rows sheet) bool { return findClassHeader(rows) < 0 })
	}
	k := &class{source: clean(f.Name, sourceLengthMax)}
	for _, rows := range slices.DeleteFunc(sheets, func(rows sheet) bool { return len(rows) == 0 }) {
		switch c := classColumns(rows); {
		case k.columns == nil:
			k.columns = c
		case slices.Equal(c.roles, k.roles):
			k.rows = append(k.rows, c.rows...)
		default:
			return nil, say.Error("its sheets have different columns; save the one with the students as a file of its own")
		}
	}
	if k.columns != nil {
		k.takeStudents()
	}
	switch {
	case len(k.students) == 0:
		return nil, say.Error("it has no column with the names, ids or addresses of students")
	case len(k.students) > entriesMax:
		return nil, say.Error("it has more than {limit} students", entriesMax)
	}
	students := say.Count(len(k.students), "{n} student", "{n} students")
	r.note(table.AboutClass, false, say.Fill("The class list {file} has {students}: {columns}.", say.Verbatim(k.source), students, k.describe()))
	return k, nil
}

// readSheets returns the sheets of a file of any kind.
func (r *reader) readSheets(f File, names []string) ([]sheet, error) {
	content, err := read(f)
	if err != nil {
		return nil, err
	}
	if isZip(content) {
		a, err := openArchive(content, 0, fromDamagedUTF8)
		if err != nil {
			return nil, err
		}
		return a.sheets()
	}
	text, err := decode(content, r.charsetFor(f.Name, names))
	if err != nil {
		return nil, err
	}
	return textSheets(nameWithAddress.ReplaceAllStringFunc(text, asTwoCells))
}

// nameWithAddress matches a line of a list that was copied from a mail program.
var nameWithAddress = regexp.MustCompile(`(?m)^"?([^<>"\t\n]+?)"? <([^<>\s]+@[^<>\s]+)>[,; ]*\r?$`)

func asTwoCells(line string) string { return nameWithAddress.ReplaceAllString(line, "$1\t$2") }

// classColumns returns the columns of a class list. If a heading is unknown, it guesses the role from the cells.
func classColumns(rows sheet) *columns {
	at := findClassHeader(rows)
	if at < 0 && hasUnknownHeader(rows) {
		at = 0
	}
	c := readHeader(rows, at)
	if isCanvasHeader(c.header) {
		c.roles[slices.Index(c.header, "ID")] = roleID // even if the ids are small
		return c
	}
	take := func(as role, matches func(string) bool) {
		for _, i := range c.unknownWith(matches) {
			if !slices.Contains(c.roles, as) && c.differsInMostRows(i) && !c.countsRows(i) {
				c.roles[i] = as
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

// findClassHeader is like findHeader. But a student can be called Sid or Link, so a single known heading must identify students, and follow only titles.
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
	const lengthMin = 3
	hasDigit := strings.ContainsFunc(cell, unicode.IsDigit)
	return isShortValue(cell) && hasDigit && len(cell) >= lengthMin && !strings.ContainsAny(cell, " .,/@")
}

// hasUnknownHeader reports whether the first row has words where the next has an id or an address.
func hasUnknownHeader(rows sheet) bool {
	if len(rows) < 2 {
		return false
	}
	for i, cell := range rows[1].cells {
		if (looksLikeID(cell) || looksLikeAddress(cell)) && looksLikeName(rows[0].cell(i)) {
			return true
		}
	}
	return false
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

// isCanvasHeader reports whether Canvas would import a file with this header.
func isCanvasHeader(header []string) bool {
	id, section := slices.Index(header, "ID"), slices.Index(header, "Section")
	return id > 0 && id < section && section < columnsMax && (header[0] == "Student" || header[0] == "LastName")
}

// unixTime matches a time in seconds since 1970.
var unixTime = regexp.MustCompile(`^[12]\d{9}$`)

// isMoodleExport reports whether the last column has a Unix time in every row. Moodle puts the time at which it wrote the row there,
// in any language.
func (k *class) isMoodleExport() bool {
	lacksTime := func(row sheetRow) bool { return !unixTime.MatchString(row.cell(len(k.header) - 1)) }
	return len(k.rows) > 0 && !slices.ContainsFunc(k.rows, lacksTime)
}

// platform returns the name of the platform whose gradebook the list is, or "".
func (k *class) platform() string {
	switch {
	case k.isCanvas:
		return "Canvas"
	case k.isMoodle:
		return "Moodle"
	}
	return ""
}

// earlierGrade returns a student's grade in a column, or "". Moodle writes a dash for no grade.
func (k *class) earlierGrade(student, column int) string {
	if cell := k.rows[student].cell(column); cell != "-" {
		return clean(cell, nameLengthMax)
	}
	return ""
}

// takeStudents leaves one row for each student.
func (k *class) takeStudents() {
	k.isCanvas = isCanvasHeader(k.header)
	k.isMoodle = !k.isCanvas && k.isMoodleExport()
	if k.isMoodle {
		k.roles[len(k.header)-1] = roleNone // Times that differ look like ids.
	}
	seen := map[string]bool{}
	rows := k.rows
	k.rows = nil
	for _, row := range rows {
		s := k.student(row)
		key := s.String() + "\n" + strings.Join(s.ids, "\n")
		switch {
		case k.isCanvas && s.id() == "" && row.cell(0) != "":
			k.points = row
		case s.isZero(), k.isCanvas && isSameName(s.name, "Test Student"):
		case seen[key] && s.mail+s.id() != "": // one student in two sections
		default:
			seen[key] = true
			k.rows, k.students = append(k.rows, row), append(k.students, s)
		}
	}
}

// keptColumns returns the columns that a gradebook copies from the class list.
func (k *class) keptColumns() (list []int) {
	for i, r := range k.roles {
		if r.identifies() || k.isCanvas && i <= slices.Index(k.header, "Section") {
			list = append(list, i)
		}
	}
	return list
}

// findClass returns the class list among the files that were dropped with the results, and the other entries. That is the only file outside all
// folders which has no results, and whose headings name students. With several, a student may have handed one in, so the teacher must choose.
func (r *reader) findClass(files []File, entries []entry) (found []File, rest []entry) {
	isFruitless := map[string]bool{}
	for _, e := range entries {
		isFruitless[e.source] = e.submission == nil && e.student.isZero() && !strings.Contains(e.source, "/")
	}
	for _, f := range files {
		if !isFruitless[f.Name] {
			continue
		}
		const studentsMin = 2
		k, err := newReader(r.Settings).readClass(f, nil)
		if err == nil && findHeader(sheet{{cells: k.header}}) == 0 && len(k.students) >= studentsMin {
			found = append(found, f)
		}
	}
	if len(found) > 1 {
		r.note(table.AboutClass, true, say.Text("Several files look like a class list. Choose yours."))
		return nil, entries
	}
	return found, slices.DeleteFunc(entries, func(e entry) bool { return len(found) == 1 && e.source == found[0].Name })
}
