package grade

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

// columns says which columns of a sheet identify a student.
type columns struct {
	header []string // nil if the sheet has none
	roles  []role
	rows   []sheetRow // the rows below the header row
}

// columnsMax limits the columns that can identify a student.
const columnsMax = 100

// countKnownHeadings counts the cells that roleOf recognizes. It returns 0 for a row with an email address, which is
// data even if it has a cell such as "Student".
func countKnownHeadings(row sheetRow) (known int) {
	if slices.ContainsFunc(row.cells, looksLikeAddress) {
		return 0
	}
	for _, cell := range row.cells[:min(len(row.cells), columnsMax)] {
		if roleOf(cell) != roleNone {
			known++
		}
	}
	return known
}

// findHeader returns the index of the header row, or -1. Of the rows above the first result, it picks the one with the
// most known column headers.
func findHeader(rows []sheetRow) int {
	header, best := -1, 0
	for i, row := range rows[:min(len(rows), 50)] {
		if row.hasResult() {
			break
		}
		if known := countKnownHeadings(row); known > best {
			header, best = i, known
		}
	}
	return header
}

// findUnknownHeader returns the index of the row just above the first result, or -1 if that row has no text in the
// result's column.
func findUnknownHeader(rows []sheetRow) int {
	first := slices.IndexFunc(rows, sheetRow.hasResult)
	if first < 1 || rows[first-1].cell(slices.IndexFunc(rows[first].cells, isResultCell)) == "" {
		return -1
	}
	return first - 1
}

// readHeader gives each column the role that its header implies. at is the index of the header row, or -1.
func readHeader(rows []sheetRow, at int) *columns {
	c := &columns{rows: rows[at+1:]}
	width := 0
	for _, row := range rows[max(at, 0):] {
		width = max(width, len(row.cells))
	}
	c.roles = make([]role, min(width, columnsMax))
	if at < 0 {
		return c
	}
	c.header = slices.Clone(rows[at].cells)
	c.setRolesFrom(rows[at])
	// Qualtrics writes three header rows: question IDs, question texts and its own keys.
	for len(c.rows) > 0 && isAnotherHeader(c.rows[0]) {
		c.setRolesFrom(c.rows[0])
		c.rows = c.rows[1:]
	}
	c.rows = slices.DeleteFunc(slices.Clone(c.rows), func(r sheetRow) bool { return slices.Equal(r.cells, rows[at].cells) })
	for i, r := range c.roles {
		if r == roleID && len(c.heading(i)) <= len("ID") && c.isRowCounter(i) {
			c.roles[i] = roleOther // Forms number their responses in a column called "ID".
		}
	}
	return c
}

func isAnotherHeader(row sheetRow) bool {
	return !row.hasResult() && (countKnownHeadings(row) > 1 || strings.HasPrefix(row.cell(0), `{"ImportId"`))
}

func (c *columns) setRolesFrom(row sheetRow) {
	for i := range min(len(c.roles), len(c.header)) {
		if r := roleOf(row.cell(i)); c.roles[i] == roleNone && r != roleNone {
			c.roles[i], c.header[i] = r, row.cell(i)
		}
	}
}

func (c *columns) heading(i int) string { return sheetRow{cells: c.header}.cell(i) }

// label returns a column's header, or else its letter.
func (c *columns) label(i int) string { return cmp.Or(clean(c.heading(i), nameLengthMax), letterOf(i)) }

func letterOf(column int) string {
	if column >= 26 {
		return letterOf(column/26-1) + letterOf(column%26)
	}
	return string(rune('A' + column))
}

// isRowCounter reports whether a column has small numbers in ascending order, and nothing else. A few rows may have none.
func (c *columns) isRowCounter(i int) bool {
	last, count := 0, 0
	for _, row := range c.rows {
		if row.cell(i) == "" {
			continue
		}
		n, err := strconv.Atoi(strings.TrimSuffix(row.cell(i), "."))
		if err != nil || n <= last || row.cell(i)[0] == '0' {
			return false
		}
		last, count = n, count+1
	}
	return 2*count >= len(c.rows) && last <= 3*len(c.rows)+100
}

func (c *columns) has(matches func(role) bool) bool { return slices.ContainsFunc(c.roles, matches) }

// unknownWith returns the columns without a role in which most cells match.
func (c *columns) unknownWith(matches func(cell string) bool) []int {
	return c.where(func(i int, r role) bool { return r == roleNone && !isAboutOthers(c.heading(i)) && c.mostly(i, matches) })
}

func (c *columns) where(matches func(column int, r role) bool) (list []int) {
	for i, r := range c.roles {
		if matches(i, r) {
			list = append(list, i)
		}
	}
	return list
}

// mostly reports whether most cells of a column match.
func (c *columns) mostly(i int, matches func(cell string) bool) bool {
	return 2*c.count(i, matches) > len(c.rows)
}

func (c *columns) count(i int, matches func(cell string) bool) (count int) {
	for _, row := range c.rows {
		if matches(row.cell(i)) {
			count++
		}
	}
	return count
}

func isShortValue(cell string) bool {
	// A colon suggests a link or a time.
	return cell != "" && len(cell) <= 100 && !strings.Contains(cell, ":") && !isResultCell(cell)
}

func looksLikeAddress(cell string) bool {
	user, domain, _ := strings.Cut(cell, "@")
	return user != "" && domain != "" && isShortValue(cell) && !strings.Contains(cell, " ")
}

func looksLikeName(cell string) bool {
	return isShortValue(cell) && strings.ContainsFunc(cell, unicode.IsLetter) && !strings.ContainsAny(cell, "@0123456789")
}

// findColumns finds the role of each column in a sheet with results, and reports its conclusion in a note. The
// teacher's settings take priority, then the column headers, then the cells. A column with an unknown header is used
// for names only if it agrees with the typed names.
func (r *reader) findColumns(source string, rows []sheetRow) *columns {
	at := findHeader(rows)
	if at < 0 {
		at = findUnknownHeader(rows)
	}
	c := readHeader(rows, at)
	c.checkRoles()
	r.choose(c, r.NameColumn, roleName)
	r.choose(c, r.IDColumn, roleID)
	if addresses := c.unknownWith(looksLikeAddress); len(addresses) == 1 && c.header == nil && !c.has(role.identifies) {
		c.roles[addresses[0]] = roleMail
	}
	if !c.has(role.isName) {
		c.findNamesOfResults()
	}
	r.offerColumns(c)
	text := say.Fill("In {file}, no column is known to name the student, so the names are those in the results.", source)
	if c.has(role.identifies) {
		text = say.Fill("In {file}, {columns}.", source, c.describe())
	}
	mayHaveNames := !c.has(role.isName) && len(c.unknownWith(looksLikeName)) > 0
	r.note(table.AboutColumns, !c.has(role.identifies) || mayHaveNames, text)
	return c
}

// checkRoles corrects roles that the cells contradict. For example, a form without sign-in has empty names and the
// email address "anonymous", and Google's user names are email addresses.
func (c *columns) checkRoles() {
	for i, r := range c.roles {
		values := c.count(i, func(cell string) bool { return cell != "" })
		addresses := c.count(i, looksLikeAddress)
		switch {
		case !r.identifies():
		case values == 0, r == roleMail && addresses == 0:
			c.roles[i] = roleOther
		case addresses == values:
			c.roles[i] = roleMail
		}
	}
}

// choose moves a role to the columns that the teacher has named. If this sheet has no such column, it does nothing,
// since the choice may be meant for another sheet.
func (r *reader) choose(c *columns, choice string, as role) {
	chosen := c.named(choice)
	if len(chosen) == 0 {
		return
	}
	r.matchedChoices[choice] = true
	if as == roleID && c.mostly(chosen[0], looksLikeAddress) {
		as = roleMail
	}
	for i, old := range c.roles {
		if old == as || as.isName() && old.isName() {
			c.roles[i] = roleOther
		}
	}
	for n, i := range chosen {
		c.roles[i] = as
		if as == roleName && len(chosen) > 1 {
			c.roles[i] = roleFirstName + role(n)
		}
	}
}

// named looks up a column by header or letter, or two columns for a choice such as "B+C". It returns nil on failure.
func (c *columns) named(choice string) []int {
	find := func(label string) int {
		label = strings.TrimSpace(label)
		for i := range c.roles {
			if strings.EqualFold(label, c.label(i)) {
				return i
			}
		}
		if i := columnOf(strings.ToUpper(label), -1); i < len(c.roles) && strings.ToUpper(label) == letterOf(max(i, 0)) {
			return i
		}
		return -1
	}
	if i := find(choice); i >= 0 {
		return []int{i}
	}
	if first, second, _ := strings.Cut(choice, "+"); find(first) >= 0 && find(second) >= 0 {
		return []int{find(first), find(second)}
	}
	return nil
}

// offerColumns adds a sheet's columns to those that the teacher can choose from.
func (r *reader) offerColumns(c *columns) {
	for i := range c.roles {
		hasValues := slices.ContainsFunc(c.rows, func(row sheetRow) bool { return isShortValue(row.cell(i)) })
		if hasValues && !slices.Contains(r.columns, c.label(i)) && len(r.columns) < columnsMax {
			r.columns = append(r.columns, c.label(i))
		}
	}
}

// findNamesOfResults looks for a column, or a pair of columns, that agrees with most of the typed names, and marks it
// as the name.
func (c *columns) findNamesOfResults() {
	const rowsMax = 30
	sample := c.rows[:min(len(c.rows), rowsMax)]
	var names []string
	for _, row := range sample {
		names = append(names, row.nameInResult())
	}
	agrees := func(columns ...int) bool {
		named, same := 0, 0
		for i, row := range sample {
			if names[i] != "" {
				named++
			}
			if isSameName(names[i], strings.Join(row.filled(columns), " ")) {
				same++
			}
		}
		return 2*same > named
	}
	candidates := c.unknownWith(looksLikeName)
	for n, i := range candidates {
		switch {
		case agrees(i):
			c.roles[i] = roleName
			return
		case n > 0 && agrees(candidates[n-1], i):
			c.roles[candidates[n-1]], c.roles[i] = roleFirstName, roleLastName
			return
		}
	}
}

// describe says which columns identify a student.
func (c *columns) describe() string {
	var parts []string
	add := func(template say.Text, matches func(role) bool) {
		var list []string
		for i, r := range c.roles {
			if matches(r) {
				list = append(list, say.Fill("“{heading}”", say.Verbatim(c.label(i))))
			}
		}
		if len(list) > 0 {
			parts = append(parts, say.Fill(template, say.List(list)))
		}
	}
	add("the name comes from {columns}", role.isName)
	add("the id comes from {columns}", func(r role) bool { return r == roleID })
	add("the address comes from {columns}", func(r role) bool { return r == roleMail })
	return say.Join("{first}; {second}", parts...)
}

// student returns the student in a row. If several columns have the same role, the first takes priority, because forms
// put verified fields first.
func (c *columns) student(row sheetRow) (s student) {
	var names [roleLastName + 1]string
	for i, r := range c.roles {
		switch cell := row.cell(i); {
		case cell == "" || !r.identifies() || isResultCell(cell):
		case looksLikeAddress(cell):
			s.mail = cmp.Or(s.mail, cell)
		case r == roleID:
			s.ids = append(s.ids, cell)
		case r.isName():
			names[r] = cmp.Or(names[r], cell)
		}
	}
	// If only the first or the last name has its own column, a column headed "Name" or "Nombre" holds the other part.
	name, first, last := names[roleName], names[roleFirstName], names[roleLastName]
	hasBothParts := name != "" && student{name: name}.mayBeCalled(fullName(first, last))
	if !hasBothParts {
		name = fullName(cmp.Or(first, name), cmp.Or(last, name))
	}
	s.name = name
	return s
}

// unlabelled guesses which column names the student when no column has an identifying role. It returns nothing if there
// are several candidates, unless their headers differ only in digits, like "Student 1" and "Student 2".
func (c *columns) unlabelled() []int {
	list := c.unknownWith(func(cell string) bool { return looksLikeName(cell) || looksLikeID(cell) || looksLikeAddress(cell) })
	question := func(i int) string { return digit.ReplaceAllString(c.heading(i), "") }
	mustGuess := !c.has(role.identifies) && len(list) > 0 && question(list[0]) == question(list[len(list)-1])
	return c.where(func(i int, _ role) bool {
		asksForAuthor := question(i) == "" || roleOf(question(i)).identifies() // Other questions could be about anybody.
		return mustGuess && asksForAuthor && question(i) == question(list[0])
	})
}

// fallbackNameColumn returns the only column that looks like names in a sheet without a header row, or -1. It is used
// to label results that have no typed name.
func (c *columns) fallbackNameColumn() int {
	if candidates := c.unknownWith(looksLikeName); c.header == nil && len(candidates) == 1 {
		return candidates[0]
	}
	return -1
}
