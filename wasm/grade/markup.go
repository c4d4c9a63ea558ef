package grade

import (
	"iter"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"glassraft/core/say"
)

// tag is a tag or a comment of HTML or XML, and the text up to the next one. Broken markup gives odd tags, but no error.
type tag struct {
	name       string // lower case, without namespace; starts with "/" for an end tag; "" for a comment
	attributes []html.Attribute
	text       string
	offset     int

	hasNamespace bool
}

// markupStart matches a tag, a comment or a declaration, but not a URL or an email address in angle brackets.
var markupStart = regexp.MustCompile(`^\s*<([!?]|[a-zA-Z][\w:-]*(\s+[\w:-]+)*\s*(/?>|=))`)

func isMarkup(text string) bool { return markupStart.MatchString(text) }

func tags(markup string) iter.Seq[tag] {
	return func(yield func(tag) bool) {
		z := html.NewTokenizer(strings.NewReader(markup))
		z.AllowCDATA(true)
		var t tag
		isCode := false
		for offset := 0; z.Next() != html.ErrorToken; {
			length := len(z.Raw())
			switch token := z.Token(); {
			case token.Type == html.TextToken && isCode: // A browser doesn't show it.
			case token.Type == html.TextToken:
				t.text += token.Data
			case !yield(t):
				return
			default:
				t = newTag(token, offset)
				isCode = token.Type == html.StartTagToken && (token.Data == "style" || token.Data == "script")
				if !isCode { // Keep parsing tags inside <noscript> and after XML's <title/>.
					z.NextIsNotRawText()
				}
			}
			offset += length
		}
		yield(t)
	}
}

func newTag(token html.Token, offset int) tag {
	t := tag{name: localName(token.Data), attributes: token.Attr, offset: offset, hasNamespace: strings.Contains(token.Data, ":")}
	switch token.Type {
	case html.CommentToken, html.DoctypeToken:
		t.name = ""
	case html.EndTagToken:
		t.name = "/" + t.name
	}
	return t
}

func localName(name string) string { return name[strings.Index(name, ":")+1:] }

// attribute returns the value of an attribute, whatever its case and namespace.
func (t tag) attribute(name string) string {
	for _, a := range t.attributes {
		if strings.EqualFold(localName(a.Key), name) {
			return a.Val
		}
	}
	return ""
}

func (t tag) number(name string, otherwise int) int {
	if n, err := strconv.Atoi(t.attribute(name)); err == nil && n > 0 && n <= 1<<24 {
		return n
	}
	return otherwise
}

// content returns the text that follows a tag, preceded by any attribute values that contain a link.
func (t tag) content() string {
	text := t.text
	for _, a := range t.attributes {
		if hasLink(a.Val, resultPrefix) || hasLink(a.Val, lessonPrefix) {
			text = " " + a.Val + " " + text
		}
	}
	const spacesMax = 100
	switch {
	case t.name == "p", t.name == "br", t.name == "line-break":
		return "\n" + text
	case t.name == "tab":
		return "\t" + text
	case t.name == "s" && t.hasNamespace: // <text:s> is a run of spaces in OpenDocument; HTML's <s> is not.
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

// htmlSheets returns the outermost tables of a web page. It returns none if a link is outside of them.
func htmlSheets(markup string) ([]sheet, error) {
	var starts []int
	depth := 0
	for t := range tags(markup) {
		switch t.name {
		case "/table":
			depth = max(depth-1, 0)
		case "table":
			if depth == 0 && len(starts) < itemsMax {
				starts = append(starts, t.offset)
			}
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
		if err != nil || rows == nil && hasLink(markupText(part), resultPrefix) {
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
	var formulas []formula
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
			if text := t.attribute("formula"); text != "" {
				rows, columns := t.number("number-matrix-rows-spanned", nextRow-row), t.number("number-matrix-columns-spanned", nextColumn-column)
				formulas = append(formulas, formula{text, row, column, rows, columns})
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
	if row > 0 && cellStart.offset < len(markup) { // Unclosed markup swallowed the row tag that we appended.
		return nil, say.Error("a tag, a quotation mark or a comment in it is never closed")
	}
	b.markFormulas(formulas)
	if b.cells > cellsMax {
		return nil, tooManyCellsError()
	}
	if hasLink(outside.String(), resultPrefix) {
		return nil, nil
	}
	return b.rows, nil
}
