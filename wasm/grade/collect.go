package grade

import (
	"bytes"
	"cmp"
	"path"
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/filekind"
)

// Files come from students, so these limit the work that one can cause.
const (
	// FileBytesMax is the size of the largest file that is read. A spreadsheet of this size has some 30,000 links.
	FileBytesMax = 32 << 20
	entriesMax   = 20_000 // in one spreadsheet or archive
	linksMax     = 100    // in one row or text
	// A file's links may unpack to unpackedFactor times its size, and to scriptBytesMax more. Real ones about double.
	unpackedFactor = 10
)

// entry is a result that was found, or the reason why there is none.
type entry struct {
	path       string      // of the file, through the archives that it is in
	source     string      // the path, and the row of a spreadsheet
	loose      bool        // it is the whole of a file that is in no folder or archive
	who        string      // according to the teacher's system; "" if that doesn't say
	fileName   string      // stands for the student if there is no other name
	submission *submission // nil if there is a problem
	problem    string
}

func (e entry) isChallenge() bool { return e.submission != nil && e.submission.result == nil }

// collector finds the results in one file.
type collector struct {
	file      entry // what all entries have in common
	bytesLeft int   // for the scripts in links
	entries   []entry
}

// collect returns at least one entry, unless the file is an operating system's own.
func collect(f File) []entry { return collectAt(f, 0) }

// collectAt is collect for a file inside depth archives.
func collectAt(f File, depth int) []entry {
	if isSystemFile(f.Name) {
		return nil
	}
	base := path.Base(f.Name)
	stem := cmp.Or(strings.TrimSuffix(base, path.Ext(base)), base)
	c := &collector{file: entry{path: f.Name, source: f.Name, who: studentOfPath(f.Name), fileName: stem}}
	content, err := read(f)
	c.bytesLeft = scriptBytesMax + unpackedFactor*len(content)
	switch {
	case err != nil:
	case bytes.HasPrefix(content, []byte("PK\x03\x04")):
		err = c.addArchive(content, depth)
	default:
		err = c.addContent(content)
	}
	if err != nil {
		c.addProblem(c.file, say.Fill("The file can't be read: {reason}.", err.Error()))
	} else if len(c.entries) == 0 {
		c.addProblem(c.file, "The file holds no result, and no link to one.")
	}
	return c.entries
}

// isSystemFile reports whether macOS or Windows has put a file into a folder or an archive.
func isSystemFile(name string) bool {
	base := path.Base(name)
	isResourceFork := strings.HasPrefix(base, "._") && strings.Contains(name, "__MACOSX/")
	return isResourceFork || slices.Contains([]string{".DS_Store", "Thumbs.db", "desktop.ini"}, base)
}

// studentOfPath returns the student's name from the path that Moodle gives a submission, or "".
func studentOfPath(name string) string {
	for part := range strings.SplitSeq(name, "/") {
		if before, _, is := strings.Cut(part, "_assignsubmission_"); is {
			return strings.TrimSuffix(strings.TrimRight(before, "0123456789"), "_")
		}
	}
	return ""
}

func read(f File) ([]byte, error) {
	if f.Size <= FileBytesMax {
		if content, err := f.Read(); err != nil || len(content) <= FileBytesMax {
			return content, err
		}
	}
	return nil, say.Error("it is larger than {limit} MiB", FileBytesMax>>20)
}

func readText(f File) (string, error) {
	content, err := read(f)
	if err != nil {
		return "", err
	}
	return decode(content)
}

// addContent adds the results in a file that is no archive.
func (c *collector) addContent(content []byte) error {
	text, err := decode(content)
	switch {
	case err != nil:
		return err
	case strings.TrimSpace(text) == "":
		return say.Error("it is empty")
	case !filekind.IsScript(text):
		sheet, err := asSheet(c.file.path, text)
		if sheet != nil || err != nil {
			c.addSheet(0, sheet)
			return err
		}
		if isMarkup(text) {
			text = markupText(text)
		}
	}
	whole := c.file
	whole.loose = !strings.Contains(whole.path, "/")
	c.addTexts(whole, text)
	return nil
}

// addSheet adds the results in each row of a spreadsheet, and an entry for each row that has a name but no result.
// sheet is its number, or 0 if the file has no other.
func (c *collector) addSheet(sheet int, rows []sheetRow) {
	if !slices.ContainsFunc(rows, sheetRow.hasResult) {
		return
	}
	columns, rows := findColumns(rows)
	for _, row := range rows {
		e := c.file
		if sheet == 0 {
			e.source = say.Fill("{file}, row {row}", say.Verbatim(e.path), row.number)
		} else {
			e.source = say.Fill("{file}, sheet {sheet}, row {row}", say.Verbatim(e.path), sheet, row.number)
		}
		e.who = cmp.Or(e.who, columns.who(row))
		if len(c.entries) >= entriesMax {
			c.addProblem(e, say.Fill("This row and those below were not read: the file has more than {limit} results. Split it.", entriesMax))
			return
		}
		if !c.addTexts(e, row.cells...) {
			c.addProblem(e, "The row has no link to a result.")
		}
	}
}

// addTexts adds the results in a file's text or a row's cells, and reports whether there were any. Links to challenges count
// only if there is no result: a student may quote the homework.
func (c *collector) addTexts(e entry, texts ...string) bool {
	for _, word := range []string{resultWord, lessonWord} {
		var found []unpacked
		for _, text := range texts {
			switch {
			case filekind.IsScript(text):
				found = append(found, unpacked{text: text})
			case c.bytesLeft < 0 && hasLink(text, word):
				found = append(found, unpacked{err: say.Error("the links in this file unpack to far more than results do")})
			case len(found) <= linksMax:
				for _, l := range findLinks(text, word) {
					c.bytesLeft -= l.cost
					found = append(found, l)
				}
			}
		}
		for i, l := range withoutRepeats(found) {
			if i == linksMax {
				c.addProblem(e, say.Fill("More than {limit} links in one place: the others were not read.", linksMax))
				break
			}
			c.addScript(e, l)
		}
		if len(found) > 0 {
			return true
		}
	}
	return false
}

func (c *collector) addScript(e entry, l unpacked) {
	err := l.err
	if err == nil {
		e.submission, err = parseSubmission(l.text)
	}
	if err != nil {
		e.problem = say.Fill("Damaged: {reason}.", say.Edit(describe(err), withoutFullStop))
	}
	c.entries = append(c.entries, e)
}

func (c *collector) addProblem(e entry, problem say.Text) {
	e.problem = problem
	c.entries = append(c.entries, e)
}
