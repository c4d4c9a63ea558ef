package grade

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"glassraft/wasm/grade/table"
)

// CSV returns the table's rows as CSV.
func CSV(t *table.Table) string {
	lines := [][]string{table.Headings[:]}
	for _, row := range t.Rows {
		cells := row.Cells()
		for i, cell := range cells {
			switch table.Headings[i] {
			case "moves":
			case "id":
				cells[i] = asID(cell)
			default:
				cells[i] = asText(cell)
			}
		}
		lines = append(lines, cells[:])
	}
	return formatCSV(lines)
}

// formatCSV returns CSV in UTF-8. It begins with a byte order mark, without which Excel assumes another encoding.
func formatCSV(lines [][]string) string {
	var b strings.Builder
	b.WriteString("\ufeff")
	for _, cells := range lines {
		for i, cell := range cells {
			if i > 0 {
				b.WriteByte(',')
			}
			b.WriteString(quote(cell))
		}
		b.WriteByte('\n')
	}
	return b.String()
}

func quote(cell string) string {
	if !strings.ContainsAny(cell, ",;\"\r\n") {
		return cell
	}
	return `"` + strings.ReplaceAll(cell, `"`, `""`) + `"`
}

// formulaSigns are the characters with which a formula can begin.
const formulaSigns = "=+-@＝＋－＠"

// asText puts an apostrophe before whatever a spreadsheet program would take for a formula, a number or a date. That includes
// formulas after a semicolon, where Excel begins a new cell in many countries.
func asText(cell string) string {
	parts := strings.Split(cell, ";")
	for i, part := range parts {
		isFormula := strings.IndexAny(strings.TrimLeft(part, ` "`), formulaSigns) == 0
		if isFormula || len(parts) == 1 && looksLikeValue(part) {
			parts[i] = "'" + part
		}
	}
	return strings.Join(parts, ";")
}

// fromText removes the apostrophes that asText may have added.
func fromText(cell string) string {
	parts := strings.Split(cell, ";")
	for i, part := range parts {
		parts[i] = strings.TrimLeft(part, "'")
	}
	return strings.Join(parts, ";")
}

// plainID matches an ID that no spreadsheet program can take for a formula.
var plainID = regexp.MustCompile(`^([+-]\d+|[^=+@＝＋－＠;"\s-][^;]*)$`)

// asID escapes an ID only if it could be a formula, because an LMS has to recognize the ID on import.
func asID(cell string) string {
	if plainID.MatchString(cell) {
		return cell
	}
	return asText(cell)
}

// valueWords are the words that numbers, times and dates can have.
var valueWords = strings.Fields("e t z am pm jan feb mar apr may jun jul aug sep sept oct nov dec " +
	"january february march april june july august september october november december")

func looksLikeValue(cell string) bool {
	cell = strings.ToLower(cell)
	if cell == "true" || cell == "false" || strings.HasPrefix(cell, "#") {
		return true
	}
	for word := range strings.FieldsFuncSeq(cell, func(r rune) bool { return !unicode.IsLetter(r) }) {
		if !slices.Contains(valueWords, word) {
			return false
		}
	}
	return strings.ContainsFunc(cell, unicode.IsDigit)
}
