package grade

import (
	"regexp"
	"slices"
	"strconv"

	"glassraft/core/say"
)

// We don't evaluate a workbook's formulas, so their saved values may be out of date once the grades are filled in. This
// file finds those values and leaves them out.

// formula is a formula of a workbook, and the rectangle of cells that it computes.
type formula struct {
	text          string
	row, column   int
	rows, columns int
}

// columnRange captures the columns of a range on the same sheet, such as B2:B30 or OpenDocument's [.B2:.B30].
var columnRange = regexp.MustCompile(`[(,; ](?:\[\.)?\$?([A-Z]+)\$?\d+:\.?\$?([A-Z]+)`)

// isTotal reports whether a formula is about a range in its own column, as a class average is. In the first
// column, such a formula numbers the rows instead.
func (f formula) isTotal() bool {
	match := columnRange.FindStringSubmatch(f.text)
	return f.column > 0 && match != nil && match[1] == match[2] && match[1] == letterOf(f.column)
}

// markFormulas records formulas in the rows that they compute. Call it after all cells are set.
func (b *sheetBuilder) markFormulas(formulas []formula) {
	for _, f := range formulas {
		i, _ := slices.BinarySearchFunc(b.rows, f.row, func(r sheetRow, number int) int { return r.number - number })
		for ; i < len(b.rows) && b.rows[i].number < f.row+f.rows && b.cells <= cellsMax; i++ {
			r := &b.rows[i]
			r.hasTotal = r.hasTotal || f.isTotal()
			for column := f.column; column < f.column+f.columns && b.cells <= cellsMax; column++ {
				r.formulas = append(r.formulas, column)
				b.cells++
			}
		}
	}
}

// isTotal reports whether a row summarises the class. An excused student may be given the class average too, so a row
// with an ID, an email address or a typed grade doesn't.
func (k *classList) isTotal(row sheetRow) bool {
	identifies := func(i int) bool { return looksLikeID(row.cell(i)) || looksLikeAddress(row.cell(i)) }
	isStudents := func(i int) bool { return !slices.Contains(k.personal, i) || identifies(i) }
	return row.hasTotal && !slices.ContainsFunc(row.typedColumns(), isStudents)
}

// typedValuesSuffix renames a column that has lost its formulas, so that no import takes its empty cells for erased grades.
const typedValuesSuffix = "(typed values only)"

// withoutFormulas removes the computed rows and columns from the class list's sheet, which it modifies, and says what it
// has left out. It keeps the filled columns, those that identify students, and each value that was typed for a student.
func (k *classList) withoutFormulas(rows sheet, filled []int) (rest sheet, notes []string) {
	isStudent := k.possibleStudents()
	kept := union(k.personal, filled)
	var computed, typed []int
	for _, row := range rows {
		if isStudent[row.number] {
			computed, typed = union(computed, without(row.formulas, kept)), union(typed, row.typedColumns())
		}
	}
	dropped, mixed := without(computed, typed), intersection(computed, typed)
	var droppedRows []string
	for _, row := range rows {
		isHeader := slices.ContainsFunc(kept, func(i int) bool { return k.heading(i) != "" && row.cell(i) == k.heading(i) })
		if len(row.formulas) > 0 && !isStudent[row.number] && !isHeader {
			droppedRows = append(droppedRows, strconv.Itoa(row.number))
			continue
		}
		var cells []string
		for i, cell := range row.cells {
			switch isMixed := slices.Contains(mixed, i); {
			case slices.Contains(dropped, i):
				continue
			case isMixed && isStudent[row.number] && slices.Contains(row.formulas, i):
				cell = ""
			case isMixed && isHeader && cell != "":
				cell += " " + typedValuesSuffix
			}
			cells = append(cells, cell)
		}
		rest = append(rest, sheetRow{number: row.number - len(droppedRows), cells: cells})
	}
	return rest, k.describeOmissions(dropped, mixed, droppedRows)
}

// possibleStudents returns the numbers of the students' rows. It includes a row that was skipped as a title, if values
// were typed into it, since it may belong to a student after all.
func (k *classList) possibleStudents() map[int]bool {
	isStudent := map[int]bool{}
	for _, row := range slices.Concat(k.rowsOf...) {
		isStudent[row.number] = true
	}
	for _, row := range k.skipped {
		isStudent[row.number] = len(without(row.typedColumns(), k.personal)) > 0
	}
	return isStudent
}

// typedColumns returns the columns in which a row has a value but no formula.
func (r sheetRow) typedColumns() (columns []int) {
	for i, cell := range r.cells {
		if cell != "" && !slices.Contains(r.formulas, i) {
			columns = append(columns, i)
		}
	}
	return columns
}

func (k *classList) describeOmissions(columns, mixed []int, rows []string) (notes []string) {
	if len(columns) > 0 {
		notes = append(notes, say.Count(len(columns), "Column {columns} is left out, because its formulas could be out of date.",
			"Columns {columns} are left out, because their formulas could be out of date.", say.List(k.describeColumns(columns))))
	}
	if len(rows) > 0 {
		notes = append(notes, say.Count(len(rows), "Row {rows} is left out, because its formulas could be out of date.",
			"Rows {rows} are left out, because their formulas could be out of date.", say.List(rows)))
	}
	for _, column := range k.describeColumns(mixed) {
		notes = append(notes, say.Fill("In column {column}, the formulas are left out. The typed values stay, and the header now ends in “{suffix}”.",
			column, say.Verbatim(typedValuesSuffix)))
	}
	return notes
}
