package grade

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

var (
	annotation = regexp.MustCompile(`(?s)<office:annotation[ >].*?</office:annotation>`)
	shownID    = regexp.MustCompile(`^(0\d+|\pL+-?\d+|\pL*\d+(-\d+)+)$`)
	groupedID  = regexp.MustCompile(`^[#(\pL]*0(\d|\D\d{3}\D)[\d\pZ./)-]*\d$`)
)

func (a *archive) isOpenDocument() bool {
	return a.index("mimetype") >= 0 && a.index("content.xml") >= 0
}

// sheets returns the sheets of an .xlsx or .ods file, and nil for any other archive.
func (a *archive) sheets() ([]sheet, error) {
	switch {
	case a.index("xl/workbook.xml") >= 0:
		return a.worksheets()
	case a.isOpenDocument():
		return a.openDocumentSheets()
	}
	return nil, nil
}

func (a *archive) openDocumentSheets() ([]sheet, error) {
	markup, err := a.text("content.xml")
	if err != nil || !strings.Contains(markup, "<office:spreadsheet") {
		return nil, err
	}
	list := sheetList{sheets: []sheet{}} // nil would mean that the file isn't a spreadsheet
	for _, part := range strings.Split(annotation.ReplaceAllString(markup, ""), "<table:table ")[1:] {
		rows, err := markupRows(part, "table-row", "table-cell", "covered-table-cell")
		if err := cmp.Or(err, list.add(rows)); err != nil {
			return nil, err
		}
	}
	return list.sheets, nil
}

// storedValue returns an OpenDocument cell's exact value from its attributes, because the displayed text may be
// rounded. It returns the text for strings, formatted IDs, links and cells without a value.
func storedValue(cell tag, text string) string {
	kind, value := cell.attribute("value-type"), cell.attribute("value")
	isID := shownID.MatchString(text) && strings.HasSuffix(strings.ReplaceAll(text, "-", ""), value)
	isID = isID || groupedID.MatchString(text) && strings.TrimLeft(nonDigits.ReplaceAllString(text, ""), "0") == value
	if kind == "string" || value != "" && isID || hasLink(text, resultPrefix) {
		return text
	}
	date := strings.Replace(cell.attribute("date-value"), "T", " ", 1)
	duration := strings.NewReplacer("PT", "", "H", ":", "M", ":", "S", "").Replace(cell.attribute("time-value"))
	return cmp.Or(date, duration, numberFormat{isPercentage: kind == "percentage"}.text(value, time.Time{}), text)
}

// worksheets returns the sheets of an .xlsx file.
func (a *archive) worksheets() ([]sheet, error) {
	markup, stringsErr := a.text("xl/sharedStrings.xml")
	styles, stylesErr := a.text("xl/styles.xml")
	settings, settingsErr := a.text("xl/workbook.xml")
	if err := cmp.Or(stringsErr, stylesErr, settingsErr); err != nil {
		return nil, err
	}
	book := workbook{sharedStrings(markup), numberFormats(styles), time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC)}
	if strings.Contains(settings, `date1904="1"`) || strings.Contains(settings, `date1904="true"`) {
		book.epoch = time.Date(1904, 1, 1, 0, 0, 0, 0, time.UTC)
	}
	files := slices.DeleteFunc(slices.Clone(a.files), func(f File) bool { return path.Dir(f.Name) != "xl/worksheets" })
	slices.SortStableFunc(files, func(a, b File) int { return cmp.Compare(len(a.Name), len(b.Name)) }) // sheet2 before sheet10
	list, textLeft := sheetList{sheets: []sheet{}}, FileBytesMax
	for _, f := range files {
		markup, sheetErr := readText(f)
		relationships, linksErr := a.text("xl/worksheets/_rels/" + path.Base(f.Name) + ".rels")
		if err := cmp.Or(sheetErr, linksErr); err != nil {
			return nil, err
		}
		rows, err := book.worksheetRows(markup, hyperlinks(markup, relationships), &textLeft)
		if err := cmp.Or(err, list.add(rows)); err != nil {
			return nil, err
		}
	}
	return list.sheets, nil
}

// workbook holds what the sheets of an .xlsx file share.
type workbook struct {
	shared  []string
	formats map[string]numberFormat // by the number of a style
	epoch   time.Time
}

// numberFormats returns the format of each style.
func numberFormats(styles string) map[string]numberFormat {
	codes, byStyle := map[string]string{}, map[string]numberFormat{}
	isInList := false
	for t := range tags(styles) {
		switch {
		case t.name == "numfmt":
			codes[t.attribute("numFmtId")] = t.attribute("formatCode")
		case t.name == "cellxfs" || t.name == "/cellxfs":
			isInList = t.name == "cellxfs"
		case t.name == "xf" && isInList:
			byStyle[strconv.Itoa(len(byStyle))] = parseNumberFormat(t.attribute("numFmtId"), codes[t.attribute("numFmtId")])
		}
	}
	return byStyle
}

// hyperlinks maps a sheet's cells to their links. Some programs store a link's fragment in the sheet, and others in the
// sheet's relationships (.rels) file.
func hyperlinks(markup, relationships string) map[string]string {
	addresses, links := map[string]string{}, map[string]string{}
	for t := range tags(relationships) {
		addresses[t.attribute("Id")] = t.attribute("Target")
	}
	for t := range tags(markup) {
		if t.name != "hyperlink" {
			continue
		}
		cell, _, _ := strings.Cut(t.attribute("ref"), ":")
		links[cell] = addresses[t.attribute("id")]
		if location := t.attribute("location"); location != "" {
			links[cell] = "#" + location
		}
	}
	return links
}

// sharedStrings returns the texts to which the cells of a workbook refer by number.
func sharedStrings(markup string) (list []string) {
	var text strings.Builder
	phonetic := false
	for t := range tags(markup) {
		switch t.name {
		case "si":
			text.Reset()
			list = append(list, "")
		case "rph", "/rph":
			phonetic = t.name == "rph"
		case "t":
			if !phonetic && len(list) > 0 {
				text.WriteString(strings.ReplaceAll(t.text, "_x000D_", ""))
				list[len(list)-1] = text.String()
			}
		}
	}
	return list
}

// worksheetRows returns the rows of a sheet. It subtracts each cell's length from the budget textLeft, since many cells
// can refer to one long shared string.
func (w workbook) worksheetRows(markup string, links map[string]string, textLeft *int) ([]sheetRow, error) {
	var b sheetBuilder
	var cell tag
	var text strings.Builder
	var formulas []formula
	row, column, source := 0, -1, ""
	for t := range tags(markup) {
		switch t.name {
		case "row":
			row, column = t.number("r", row+1), -1
		case "c":
			cell, column = t, columnOf(t.attribute("r"), column+1)
			source = ""
			text.Reset()
		case "/sheetdata": // Later elements, such as data validations, have formulas that belong to no cell.
			row = -1
		case "f":
			source, formulas = "="+t.text, append(formulas, formulaAt(t, row, max(column, 0)))
			if hasLink(source, resultPrefix) {
				text.WriteString(source + " ")
			}
		case "v", "t":
			value := t.text
			if i, err := strconv.Atoi(value); err == nil && cell.attribute("t") == "s" && i >= 0 && i < len(w.shared) {
				value = w.shared[i]
			} else if cmp.Or(cell.attribute("t"), "n") == "n" {
				value = w.formats[cmp.Or(cell.attribute("s"), "0")].text(value, w.epoch)
			} else if cell.attribute("t") == "b" {
				value = strings.NewReplacer("0", "FALSE", "1", "TRUE").Replace(value)
			}
			*textLeft -= len(value)
			text.WriteString(value)
		case "/c":
			if text.Len() == 0 && cell.attribute("t") != "str" { // If a formula's value wasn't saved, use the formula.
				text.WriteString(source)
			}
			link := links[cell.attribute("r")]
			delete(links, cell.attribute("r"))
			*textLeft -= len(link)
			if hasLink(link, resultPrefix) {
				text.WriteString(" " + link)
			}
			if !b.set(row, max(column, 0), text.String()) {
				return nil, tooManyCellsError()
			}
			text.Reset()
		}
		if *textLeft < 0 {
			return nil, errBomb
		}
	}
	b.markFormulas(formulas)
	if b.cells > cellsMax {
		return nil, tooManyCellsError()
	}
	return b.rows, nil
}

// formulaAt reads an <f> element. An array formula is stored only in the first of its cells.
func formulaAt(t tag, row, column int) formula {
	f := formula{t.text, row, column, 1, 1}
	if _, end, isRange := strings.Cut(t.attribute("ref"), ":"); isRange && t.attribute("t") == "array" {
		lastRow, _ := strconv.Atoi(nonDigits.ReplaceAllString(end, ""))
		f.rows, f.columns = max(lastRow-row+1, 1), max(columnOf(end, column)-column+1, 1)
	}
	return f
}

// columnOf returns the index of the column in a reference such as C7.
func columnOf(reference string, otherwise int) int {
	letters := strings.TrimRight(reference, "0123456789")
	if letters == "" || len(letters) > 3 || strings.Trim(letters, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") != "" {
		return otherwise
	}
	column := 0
	for _, letter := range []byte(letters) {
		column = 26*column + int(letter) - 'A' + 1
	}
	return max(column-1, 0)
}
