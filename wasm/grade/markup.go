package grade

import (
	"html"
	"iter"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// tag is a tag of HTML or XML, and the text up to the next one. Broken markup gives odd tags, but no error.
type tag struct {
	name       string // in lower case and without a namespace; an end tag's begins with a slash
	attributes string
	text       string // with its entities

	hasNamespace bool
}

func isMarkup(text string) bool {
	if strings.HasPrefix(strings.TrimSpace(text), "<") {
		for t := range tags(text) {
			// Plain texts put links and mail addresses into angle brackets, too.
			isAddress := strings.ContainsAny(t.name, "#@/") || strings.Contains(t.attributes, "#"+resultWord)
			return t.name == "a" || t.name != "" && !isAddress
		}
	}
	return false
}

func tags(markup string) iter.Seq[tag] {
	return func(yield func(tag) bool) {
		for _, rest, more := strings.Cut(markup, "<"); more; {
			var t tag
			t.name, rest, _ = strings.Cut(rest, ">")
			t.text, rest, more = strings.Cut(rest, "<")
			if i := strings.IndexAny(t.name, " \t\r\n"); i >= 0 {
				t.name, t.attributes = t.name[:i], t.name[i:]
			}
			t.name = strings.ToLower(strings.TrimSuffix(t.name, "/"))
			if prefix, name, has := strings.Cut(t.name, ":"); has {
				t.name, t.hasNamespace = name, true
				if strings.HasPrefix(prefix, "/") {
					t.name = "/" + name
				}
			}
			if !yield(t) {
				return
			}
		}
	}
}

// attribute returns the value of an attribute, whatever its namespace.
func (t tag) attribute(name string) string {
	for _, before := range []string{" ", ":"} {
		_, rest, _ := strings.Cut(t.attributes, before+name+"=")
		if rest == "" {
			continue
		}
		end := " " // HTML needs no quotes.
		if rest[0] == '"' || rest[0] == '\'' {
			end, rest = rest[:1], rest[1:]
		}
		value, _, _ := strings.Cut(rest, end)
		return html.UnescapeString(value)
	}
	return ""
}

func (t tag) number(name string, otherwise int) int {
	t.attributes = strings.ToLower(t.attributes)
	if n, err := strconv.Atoi(t.attribute(name)); err == nil && n > 0 && n <= 1<<24 {
		return n
	}
	return otherwise
}

// content returns the text after a tag, and before it the tag's attributes if they have a link.
func (t tag) content() string {
	text := html.UnescapeString(t.text)
	attributes := html.UnescapeString(t.attributes)
	if hasLink(attributes, resultWord) || hasLink(attributes, lessonWord) {
		return " " + attributes + " " + text
	}
	const spacesMax = 100
	switch {
	case t.name == "p", t.name == "br", t.name == "line-break":
		return "\n" + text
	case t.name == "tab":
		return "\t" + text
	case t.name == "s" && t.hasNamespace: // HTML's <s> strikes text out.
		return strings.Repeat(" ", min(t.number("c", 1), spacesMax)) + text
	}
	return text
}

// markupText returns the text and the links of a document.
func markupText(markup string) string {
	var b strings.Builder
	for t := range tags(markup) {
		b.WriteString(t.content())
	}
	return b.String()
}

var tableTag = regexp.MustCompile(`(?i)</?table\b`)

// htmlSheets returns the outermost tables of a web page. It returns none if a link is outside of them.
func htmlSheets(markup string) ([]sheet, error) {
	var starts []int
	depth := 0
	for _, at := range tableTag.FindAllStringIndex(markup, entriesMax) {
		switch {
		case markup[at[0]+1] == '/':
			depth = max(depth-1, 0)
		case depth == 0:
			starts = append(starts, at[0])
			fallthrough
		default:
			depth++
		}
	}
	if len(starts) == 0 {
		starts = []int{0}
	}
	starts[0] = 0
	var list sheetList
	for i, end := range append(starts[1:len(starts):len(starts)], len(markup)) {
		part := markup[starts[i]:end]
		rows, err := markupRows(part, "tr", "td", "th")
		if err != nil || rows == nil && hasLink(markupText(part), resultWord) {
			return nil, err
		}
		if err := list.add(rows); err != nil {
			return nil, err
		}
	}
	return list.sheets, nil
}

// markupRows returns the rows of a table in HTML or OpenDocument. It returns none if a link is outside of them.
func markupRows(markup, rowTag string, cellTags ...string) ([]sheetRow, error) {
	var b sheetBuilder
	var cellStart tag
	var cell, outside strings.Builder
	spannedUntil := map[int]int{} // for each column, the last row that a cell from above covers
	row, nextRow, column, nextColumn, inCell := 0, 1, 0, 0, false
	for t := range tags(markup + "<" + rowTag + ">") {
		opensCell := slices.Contains(cellTags, t.name)
		if opensCell || t.name == rowTag || t.name == "/"+rowTag {
			text := storedValue(cellStart, strings.TrimSpace(cell.String()))
			b.setRepeated(row, column, cellStart.number("number-columns-repeated", 1), text)
			cell.Reset()
			cellStart, inCell = t, opensCell
		}
		switch {
		case t.name == rowTag:
			b.repeatRow(row, nextRow)
			row, nextRow, nextColumn = nextRow, nextRow+t.number("number-rows-repeated", 1), 0
		case opensCell:
			for row > 0 && spannedUntil[nextColumn] >= row {
				nextColumn++
			}
			column, nextColumn = nextColumn, nextColumn+t.number("number-columns-repeated", t.number("colspan", 1))
			if t.attribute("formula") != "" {
				b.markFormula(row, column)
			}
			for i := column; i < min(nextColumn, columnsMax); i++ {
				spannedUntil[i] = row + t.number("rowspan", 1) - 1
			}
		}
		if inCell {
			cell.WriteString(t.content())
		} else {
			outside.WriteString(t.content())
		}
	}
	if b.cells > cellsMax {
		return nil, tooManyCellsError()
	}
	if hasLink(outside.String(), resultWord) {
		return nil, nil
	}
	return b.rows, nil
}
