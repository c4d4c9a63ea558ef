package grade

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

const (
	// gradeColumnsMax limits the columns that can be filled.
	gradeColumnsMax = 1000
	pointsMax       = 100_000
)

// gradeColumns returns the class list's columns that may receive grades. It excludes a column only if its header says
// that it identifies students, not if that was guessed from its cells.
func (k *classList) gradeColumns() (list []int) {
	if k.header == nil { // splitListNumbers may have added a column that the file lacks.
		return nil
	}
	for i := range min(max(len(k.header), len(k.roles), k.width), gradeColumnsMax) {
		if !roleOf(k.heading(i)).identifies() {
			list = append(list, i)
		}
	}
	return list
}

// offeredColumns returns the grade columns that have a header and don't appear to identify students.
func (k *classList) offeredColumns() []int {
	return slices.DeleteFunc(k.gradeColumns(), func(i int) bool { return k.heading(i) == "" || i < len(k.roles) && k.roles[i].identifies() })
}

// offerGradeColumns describes the columns among which the teacher chooses.
func (k *classList) offerGradeColumns() (list []table.Column) {
	uses := map[string]int{}
	for _, i := range k.gradeColumns() {
		uses[strings.ToUpper(k.label(i))]++
		uses[letterOf(i)]++
	}
	for _, i := range k.offeredColumns() {
		c := table.Column{Name: k.label(i), Letter: letterOf(i), Heading: k.label(i)}
		if uses[strings.ToUpper(c.Name)] > 1 {
			c.Name = referenceTo(i)
		}
		if points, is := k.statedPoints(i); is {
			c.Points = formatPoints(points)
		}
		list = append(list, c)
	}
	return list
}

// referenceTo returns a name such as C:C, which selects the third column even if another column's header is "C".
func referenceTo(column int) string { return letterOf(column) + ":" + letterOf(column) }

// findGradeColumn looks up a column by its header or letter, or else by whole words from its header. The match must be
// unique.
func (k *classList) findGradeColumn(name string) (int, error) {
	wanted := strings.ToUpper(clean(name, nameLengthMax))
	found := slices.DeleteFunc(k.gradeColumns(), func(i int) bool {
		return !slices.Contains([]string{strings.ToUpper(k.label(i)), letterOf(i), referenceTo(i)}, wanted)
	})
	letter := columnOf(wanted, -1)
	isLetter := letter >= 0 && letterOf(letter) == wanted
	if len(found) == 0 && len(wanted) > 1 {
		found = slices.DeleteFunc(k.offeredColumns(), func(i int) bool { return !strings.Contains(spacedWords(k.label(i)), spacedWords(wanted)) })
	}
	switch {
	case len(found) == 1:
		return found[0], nil
	case len(found) == 2 && isLetter && slices.Contains(found, letter):
		return 0, say.Error("“{column}” is both a letter and a heading; choose {first} or {second}", quoted(name), referenceTo(found[0]), referenceTo(found[1]))
	case len(found) > 1:
		return 0, say.Error("“{column}” fits several columns; choose {columns}", quoted(name), say.Alternatives(k.describeColumns(found)))
	}
	return 0, say.Error("the class list has no column “{column}” for grades (it has {columns}); to use a new column, first give it a header in the file", quoted(name), cmp.Or(say.Commas(k.describeColumns(k.offeredColumns())), say.Text("none")))
}

// headingWord matches a word, or a compound number such as 1.2 or 1B.
var headingWord = regexp.MustCompile(`\p{Han}|(PRE-|POST-)?([^\P{L}\p{Han}]\pM*)+|\d+([.,/_–-]\d+|[.-]?[A-Z]\b| ?\([A-Z]\))*`)

// spacedWords returns the words of a column header with a space on each side, so that “HW1” is in “HW 1”, but not in
// “HW10”, “HW 1.2” or “HW 1b”.
func spacedWords(text string) string {
	var folded []string
	for _, word := range headingWord.FindAllString(strings.ToUpper(text), -1) {
		folded = append(folded, strings.Join(words(word), "."))
	}
	return " " + strings.Join(folded, " ") + " "
}

func (k *classList) describeColumns(columns []int) (list []string) {
	for _, i := range columns {
		list = append(list, say.Fill("{letter} “{heading}”", say.Verbatim(letterOf(i)), say.Verbatim(k.label(i))))
	}
	return list
}

// applyFills sets each assignment's column and points to the teacher's choices. On error, it changes nothing.
func (g *gradebook) applyFills(fills []table.Fill) (err error) {
	k, filled := g.roster, slices.Clone(g.assignments)
	if k.sheets > 1 {
		return say.Error("the students are on several sheets; save each as a file of its own")
	}
	uses := map[int]int{}
	for i, f := range fills[:min(len(fills), len(filled))] {
		if f.Column == "" {
			continue
		}
		if filled[i].column, err = k.findGradeColumn(f.Column); err != nil {
			return err
		}
		column := filled[i].column
		for _, row := range k.headers {
			if !strings.EqualFold(row.cell(column), k.heading(column)) {
				return say.Error("row {row} begins a section with other columns; save each section as a file of its own", row.number)
			}
		}
		uses[column]++
	}
	for i, a := range filled {
		if a.column < 0 {
			continue
		}
		text, heading := strings.TrimSpace(fills[i].Points), say.Verbatim(k.label(a.column))
		stated, _ := k.statedPoints(a.column)
		chosen, _ := parseNumber(strings.ReplaceAll(text, ",", "."), ".") // Nobody types a thousands separator here.
		switch {
		case text != "" && (chosen <= 0 || chosen > pointsMax):
			return say.Error("the points cannot be “{points}”; expected a number above 0 and up to {limit}", quoted(text), pointsMax)
		case text == "" && uses[a.column] > 1:
			return say.Error("several challenges go into “{column}”, so choose the points of each", heading)
		case text == "" && stated <= 0:
			return say.Error("the class list doesn't say what “{column}” is worth; choose the points", heading)
		}
		filled[i].points = cmp.Or(chosen, stated)
	}
	g.assignments = filled
	return nil
}

// edit is the new text of a cell.
type edit struct {
	row, column int
	text        string
}

// fill returns a copy of the class list with the scores filled in. It adds a note to a student's row in book if an
// existing grade is replaced or kept instead of the score, or if their cell can't be filled safely.
func (g *gradebook) fill(book *table.Gradebook) *table.Filled {
	k, filled := g.roster, &table.Filled{Warnings: append([]string{exportAgain}, g.warnOfExcessPoints()...)}
	var columns []int
	for _, a := range g.assignments {
		if a.column >= 0 {
			columns = union(columns, []int{a.column})
			title, heading := say.Verbatim(a.heading), say.Verbatim(k.label(a.column))
			filled.Plan = append(filled.Plan, say.Fill("“{title}” goes into “{column}”, and a solution is worth {points}.", title, heading, formatPoints(a.points)))
		}
	}
	var edits []edit
	for i := range book.Students {
		s, rows := &book.Students[i], k.rowsOf[i]
		other := slices.IndexFunc(rows, func(row sheetRow) bool { return !slices.Equal(row.cells, rows[0].cells) })
		for _, column := range columns {
			for _, row := range rows {
				old := clean(row.cell(column), nameLengthMax)
				text, remark := k.replacement(old, g.sum(i, s.Scores, column))
				switch {
				case row.width > k.width: // An unquoted separator in a name may have shifted the cells.
					text, remark = "", say.Fill("Row {row} has more cells than the header, so it stays as it is.", row.number)
				case other >= 0: // The rows may be for different assignments.
					text, remark = "", say.Fill("This student's rows {first} and {second} differ, so none is filled in. Keep only the one that you mean.",
						rows[0].number, rows[other].number)
				}
				if remark != "" && !strings.Contains(s.Note, remark) {
					s.Note, s.NeedsLook = say.Sentences(s.Note, remark), true
				}
				if text != "" {
					edits = append(edits, edit{row.number, column, text})
					cell := letterOf(column) + strconv.Itoa(row.number)
					filled.Changes = append(filled.Changes, table.Change{Cell: cell, Who: s.Who, ID: s.ID, Column: k.label(column), Old: old, New: text})
				}
			}
		}
	}
	if err := k.rewrite(filled, columns, edits); err != nil {
		return &table.Filled{Problem: err.Error()}
	}
	return filled
}

// sum returns a student's points in a column. It returns -1 if they have no score for any of its challenges, or if one
// of those scores is undecided.
func (g *gradebook) sum(student int, scores []string, column int) float64 {
	sum := -1.0
	for i, a := range g.assignments {
		switch points, hasScore := parseNumber(scores[i], "."); {
		case a.column != column:
		case hasScore:
			sum = max(sum, 0) + points
		case g.isUndecided(student, a):
			return -1
		}
	}
	return sum
}

// exportAgain warns of the only risk of an import that filling in can't remove.
const exportAgain say.Text = "If you have changed a grade since you exported the class list, export it again. Otherwise the import undoes your change."

// warnOfExcessPoints returns a warning for each column that is worth less than the points that the teacher gives.
func (g *gradebook) warnOfExcessPoints() (warnings []string) {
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
			warnings = append(warnings, say.Fill("You give more than the {points} that “{column}” is worth.", formatPoints(stated), heading))
		}
	}
	return warnings
}

// placeholders are what LMSs write into a cell that has no grade yet.
var placeholders = []string{"", "-", "--", "–", "—", "needs grading", "needs marking", "not graded", "ungraded"}

func isPlaceholder(cell string) bool { return slices.Contains(placeholders, strings.ToLower(cell)) }

// replacement returns the new text for a grade cell, or "" to leave it unchanged, and a note for the teacher. points is
// the result of gradebook.sum.
func (k *classList) replacement(old string, points float64) (text, remark string) {
	if points >= 0 {
		text = formatPoints(points)
		points, _ = parseNumber(text, ".") // Compare what would be written.
		text = strings.Replace(text, ".", k.decimalSign, 1)
	}
	earlier, isNumber := parseNumber(old, k.decimalSign)
	switch {
	case isPlaceholder(old):
		return text, ""
	case isNumber && earlier == max(points, 0):
		return "", ""
	case isNumber && points > max(earlier, 0):
		return text, say.Fill("This replaces the grade {grade}.", say.Verbatim(old))
	}
	return "", say.Fill("The grade {grade} stays.", say.Verbatim(old))
}
