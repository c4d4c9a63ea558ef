package grade

import (
	"archive/zip"
	"bytes"
	"cmp"
	"html"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
)

const (
	// archiveDepthMax allows for a student's archive in that of a learning platform.
	archiveDepthMax = 2
	// A file in an archive may unpack to packedFactor times its packed size, and to packedSlack more.
	packedFactor = 100
	packedSlack  = 16 << 10
	// archiveBytesMax limits all files of an archive together, and innerArchiveBytesMax those of an archive in an archive.
	archiveBytesMax      = 256 << 20
	innerArchiveBytesMax = 8 << 20
)

var errBomb = say.Error("it unpacks to far more than results do")

// archive is an open zip archive. Documents of office programs are such archives, too.
type archive struct {
	files     []File
	bytesLeft uint64
}

func openArchive(content []byte, depth int) (*archive, error) {
	r, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	switch {
	case r == nil: // With a reader, the error is about a path that is unsafe to write to, and nothing is written here.
		return nil, say.Error("it is a damaged archive ({cause})", err)
	case len(r.File) > entriesMax:
		return nil, say.Error("it has more than {limit} files", entriesMax)
	}
	a := &archive{bytesLeft: min(archiveBytesMax, packedSlack+packedFactor*uint64(len(content)))}
	if depth > 0 {
		a.bytesLeft = min(a.bytesLeft, innerArchiveBytesMax)
	}
	for _, f := range r.File {
		name := strings.ReplaceAll(decodeBytes([]byte(f.Name)), `\`, "/")
		if strings.HasSuffix(name, "/") {
			continue // a folder
		}
		size := int64(min(f.UncompressedSize64, FileBytesMax+1))
		read := func() ([]byte, error) { return a.unpack(f) }
		a.files = append(a.files, File{Name: name, Size: size, Read: read})
	}
	slices.SortStableFunc(a.files, func(a, b File) int { return cmp.Compare(a.Name, b.Name) })
	return a, nil
}

// unpack relies on package zip, which fails as soon as a file is longer than its header says.
func (a *archive) unpack(f *zip.File) ([]byte, error) {
	if f.Flags&1 != 0 {
		return nil, say.Error("it is encrypted; unpack the archive first")
	}
	if f.UncompressedSize64 > min(a.bytesLeft, packedSlack+packedFactor*f.CompressedSize64) {
		return nil, errBomb
	}
	a.bytesLeft -= f.UncompressedSize64
	r, err := f.Open()
	if err != nil {
		return nil, err
	}
	defer r.Close()
	return io.ReadAll(r)
}

func (a *archive) index(name string) int {
	return slices.IndexFunc(a.files, func(f File) bool { return f.Name == name })
}

// text returns the content of a file, or "" if there is none with that name.
func (a *archive) text(name string) (string, error) {
	if i := a.index(name); i >= 0 {
		return readText(a.files[i])
	}
	return "", nil
}

// addArchive adds the results in a zip archive, a workbook or a text document.
func (c *collector) addArchive(content []byte, depth int) error {
	a, err := openArchive(content, depth)
	switch {
	case err != nil:
		return err
	case a.index("xl/workbook.xml") >= 0:
		return c.addWorkbook(a)
	case a.index("mimetype") >= 0 && a.index("content.xml") >= 0:
		return c.addDocument(a, "content.xml")
	case a.index("word/document.xml") >= 0:
		return c.addDocument(a, "word/document.xml", "word/_rels/document.xml.rels")
	case a.index("Index/Document.iwa") >= 0:
		return say.Error("it is a document of Numbers or Pages; export it as CSV or text")
	case depth >= archiveDepthMax:
		return say.Error("it is an archive in an archive in an archive; unpack it first")
	}
	for _, f := range a.files {
		f.Name = c.file.path + "/" + f.Name
		if len(c.entries) >= entriesMax {
			return say.Error("it has more than {limit} results, and those from {file} on were not read", entriesMax, say.Verbatim(f.Name))
		}
		c.entries = append(c.entries, collectAt(f, depth+1)...)
	}
	return nil
}

// addDocument adds the results in OpenDocument's spreadsheets and texts, and in Word's texts.
func (c *collector) addDocument(a *archive, parts ...string) error {
	var markup string
	for _, name := range parts {
		text, err := a.text(name)
		if err != nil {
			return err
		}
		markup += text
	}
	c.bytesLeft += len(markup)
	if !strings.Contains(markup, "<office:spreadsheet") {
		c.addTexts(c.file, markupText(markup))
		return nil
	}
	sheets := strings.Split(markup, "<table:table ")[1:]
	for i, sheet := range sheets {
		rows, err := markupRows(sheet, "table-row", "table-cell", "covered-table-cell")
		if err != nil {
			return err
		}
		c.addSheet(sheetNumber(i, len(sheets)), rows)
	}
	return nil
}

// sheetNumber returns the number of a sheet, or 0 if it is the only one.
func sheetNumber(index, count int) int {
	if count == 1 {
		return 0
	}
	return index + 1
}

// addWorkbook adds the results in the sheets of an .xlsx file.
func (c *collector) addWorkbook(a *archive) error {
	markup, err := a.text("xl/sharedStrings.xml")
	if err != nil {
		return err
	}
	c.bytesLeft += 2 * len(markup)
	shared := sharedStrings(markup)
	sheets := slices.DeleteFunc(slices.Clone(a.files), func(f File) bool { return path.Dir(f.Name) != "xl/worksheets" })
	slices.SortStableFunc(sheets, func(a, b File) int { return cmp.Compare(len(a.Name), len(b.Name)) }) // sheet2 before sheet10
	textLeft := FileBytesMax
	for i, f := range sheets {
		if markup, err = readText(f); err != nil {
			return err
		}
		c.bytesLeft += len(markup)
		rows, err := worksheetRows(markup, shared, &textLeft)
		if err != nil {
			return err
		}
		c.addSheet(sheetNumber(i, len(sheets)), rows)
	}
	return nil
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
				text.WriteString(strings.ReplaceAll(html.UnescapeString(t.text), "_x000D_", ""))
				list[len(list)-1] = text.String()
			}
		}
	}
	return list
}

// worksheetRows returns the rows of a sheet. It takes the length of each cell from textLeft, since many cells can refer to
// one long text.
func worksheetRows(markup string, shared []string, textLeft *int) ([]sheetRow, error) {
	targets := map[string]string{} // Excel keeps the fragment of a cell's link apart from the cell's text.
	for t := range tags(markup) {
		if t.name == "hyperlink" {
			targets[t.attribute("ref")] = " #" + t.attribute("location")
		}
	}
	var b sheetBuilder
	var cell tag
	var text strings.Builder
	row, column := 0, -1
	for t := range tags(markup) {
		switch t.name {
		case "row":
			row, column = t.number("r", row+1), -1
		case "c":
			cell, column = t, columnOf(t.attribute("r"), column+1)
			text.Reset()
		case "f":
			if formula := html.UnescapeString(t.text); hasLink(formula, resultWord) {
				text.WriteString(formula + " ")
			}
		case "v", "t":
			value := html.UnescapeString(t.text)
			if i, err := strconv.Atoi(value); err == nil && cell.attribute("t") == "s" && i >= 0 && i < len(shared) {
				value = shared[i]
			}
			*textLeft -= len(value)
			if *textLeft < 0 {
				return nil, errBomb
			}
			text.WriteString(value)
		case "/c":
			if target := targets[cell.attribute("r")]; hasLink(target, resultWord) {
				text.WriteString(target)
			}
			delete(targets, cell.attribute("r"))
			if !b.set(row, max(column, 0), text.String()) {
				return nil, tooManyCellsError()
			}
			text.Reset()
		}
	}
	return b.rows, nil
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
