package grade

import (
	"slices"
	"strings"
	"unicode"

	"glassraft/wasm/grade/table"
)

// CSV returns the rows as CSV in UTF-8. It begins with a byte order mark, without which Excel assumes another encoding.
func CSV(t *table.Table) string {
	var b strings.Builder
	b.WriteString("\ufeff" + strings.Join(table.Headings[:], ",") + "\n")
	for _, row := range t.Rows {
		cells := row.Cells()
		for i, cell := range cells {
			if table.Headings[i] != "moves" {
				cells[i] = quote(asText(cell))
			}
		}
		b.WriteString(strings.Join(cells[:], ",") + "\n")
	}
	return b.String()
}

func quote(cell string) string {
	if !strings.ContainsAny(cell, `,;"`) {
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

// valueWords are the words that numbers, times and dates can have.
var valueWords = strings.Fields("e t z am pm jan feb mar apr may jun jul aug sep sept oct nov dec " +
	"january february march april june july august september october november december")

func looksLikeValue(cell string) bool {
	cell = strings.ToLower(cell)
	if cell == "true" || cell == "false" || strings.HasPrefix(cell, "#") {
		return true
	}
	letters := strings.FieldsFunc(cell, func(r rune) bool { return !unicode.IsLetter(r) })
	hasOtherWord := slices.ContainsFunc(letters, func(word string) bool { return !slices.Contains(valueWords, word) })
	return strings.ContainsFunc(cell, unicode.IsDigit) && !hasOtherWord
}
