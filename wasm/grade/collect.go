package grade

import (
	"bytes"
	"cmp"
	"errors"
	"path"
	"regexp"
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/internal/filekind"
)

// Files come from students, so these limit the work that one can cause.
const (
	// FileBytesMax is the size of the largest file that is read. A spreadsheet of this size has some 30,000 links.
	FileBytesMax = 32 << 20
	itemsMax     = 20_000 // in one spreadsheet or archive
	linksMax     = 100    // in one row or text
	// A file's links may unpack to unpackedFactor times its size, and to scriptBytesMax more. Real ones about double.
	unpackedFactor = 10
)

// submission is a result that was found, or the reason why there is none.
type submission struct {
	path           string // of the file, through the archives that it is in
	source         string // the path, and the row of a spreadsheet
	key            string // like source, but no other result has it
	mailPath       string // of the outermost mail that it is attached to, or ""
	isTopLevelFile bool   // it is the whole of a file that is in no folder or archive
	fallbackName   string // stands for the student if there is no other name

	student         student   // according to the platform, or else the sender
	sender          student   // according to the row or the mail
	unlabelledCells string    // those of the row that may name the student, although their headings don't say so
	rowText         string    // all cells of the row but the results; they may name a partner
	group           []student // all who have uploaded it together
	lms             string    // the platform that names the student, or ""
	uploaderSpan    uploaderSpan

	parsed            *parsedScript // nil if there is a problem
	problem           string
	isReceipt         bool  // it is in a platform's receipt
	isDamaged         bool  // it is meant as a result, but can't be read
	isUnreadable      bool  // it is a file, or a part of one, that can't be read
	isEmpty           bool  // it is a file with nothing in it
	fileWithoutResult *File // the file, if it can be read and holds no result
	isBlank           bool  // it is a row with an empty cell in place of a link
}

func (sub submission) isChallenge() bool { return sub.parsed != nil && sub.parsed.result == nil }

func (sub submission) isResult() bool { return sub.parsed != nil && sub.parsed.result != nil }

// mayHoldResult reports whether an entry is a result, or could be one if it could be read.
func (sub submission) mayHoldResult() bool {
	return sub.isResult() || sub.isDamaged || sub.isUnreadable
}

// lateMark matches Canvas's mark, which comes first under anonymous grading, and a folder or an archive that is called
// only "late". Elsewhere the word may be part of a name.
var lateMark = regexp.MustCompile(`_(LATE|late)_\d|(^|/)LATE_anon_|(?i:(^|/)late(\.zip)?/)`)

// isLate reports whether a platform or a teacher has marked an upload as late.
func (sub submission) isLate() bool { return lateMark.MatchString(sub.path) }

// typedName returns the name in the result, or "".
func (sub submission) typedName() string {
	if !sub.isResult() {
		return ""
	}
	return sub.parsed.result.Name
}

// collector finds the results in one file.
type collector struct {
	*reader
	template    submission // what all entries have in common
	bytesLeft   int        // for the scripts in links
	submissions []submission
}

// collect returns the entries of a file inside depth archives: at least one, unless the file is an operating system's or a platform's own.
func (r *reader) collect(f File, depth int) []submission {
	if isSystemFile(f.Name) {
		return nil
	}
	base := path.Base(f.Name)
	stem := cmp.Or(strings.TrimSuffix(base, path.Ext(base)), base)
	c := &collector{reader: r, template: submission{path: f.Name, source: f.Name, fallbackName: stem}}
	content, err := read(f)
	c.bytesLeft = scriptBytesMax + unpackedFactor*len(content)
	switch {
	case err != nil:
	case base == gradescopeMetadata:
		if err = r.readGradescope(f.Name, fromDamagedUTF8(content)); err == nil {
			return nil
		}
	case isZip(content):
		err = c.addArchive(content, depth)
	default:
		err = c.addContent(content, depth)
	}
	if err != nil {
		c.template.isEmpty = errors.Is(err, errEmpty)
		c.addUnreadable(c.template, say.Fill("The file can't be read: {reason}.", err.Error()))
	} else if len(c.submissions) == 0 {
		c.template.fileWithoutResult = &f
		c.addProblem(c.template, "The file holds no result, and no link to one.")
	}
	return c.submissions
}

func isZip(content []byte) bool { return bytes.HasPrefix(content, []byte("PK\x03\x04")) }

// isSystemFile reports whether macOS or Windows has put a file into a folder or an archive.
func isSystemFile(name string) bool {
	base := path.Base(name)
	isResourceFork := strings.HasPrefix(base, "._") && strings.Contains(name, "__MACOSX/")
	return isResourceFork || slices.Contains([]string{".DS_Store", "Thumbs.db", "desktop.ini"}, base)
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
	return decode(content, fromDamagedUTF8)
}

var errEmpty = say.Error("it is empty")

// addContent adds the results in a file that is no archive.
func (c *collector) addContent(content []byte, depth int) error {
	if isMail, err := c.addMail(content, depth); isMail {
		return err
	}
	text, err := decode(content, c.charsetFor(c.template.path, nil))
	c.template.isReceipt = c.readReceipt(c.template.path, text)
	switch {
	case err != nil:
		return err
	case strings.TrimSpace(text) == "":
		return errEmpty
	case !filekind.IsScript(text):
		sheets, err := sheetsWithResults(c.template.path, text)
		if sheets != nil || err != nil {
			c.addSheets(sheets)
			return err
		}
		if isMarkup(text) {
			text = markupText(text)
		}
	}
	whole := c.template
	whole.isTopLevelFile = !strings.Contains(whole.path, "/")
	c.addTexts(whole, text)
	return nil
}

// addSheets adds the results in the sheets of a file.
func (c *collector) addSheets(sheets []sheet) {
	for i, rows := range sheets {
		source := clean(c.template.path, sourceLengthMax)
		if len(sheets) > 1 {
			source = say.Fill("{file}, sheet {sheet}", say.Verbatim(source), i+1)
		}
		if slices.ContainsFunc(rows, sheetRow.hasResult) {
			c.addRows(source, c.findColumns(source, rows))
		}
	}
}

// addRows adds the results in each row of a sheet, and an entry for each row that has none.
func (c *collector) addRows(source string, columns *columns) {
	fallbackColumn, linkColumn := columns.fallbackNameColumn(), -1
	if first := slices.IndexFunc(columns.rows, sheetRow.hasResult); first >= 0 {
		linkColumn = slices.IndexFunc(columns.rows[first].cells, isResultCell)
	}
	unlabelled := columns.unlabelled()
	for _, row := range columns.rows {
		sub := c.template
		sub.source = say.Fill("{file}, row {row}", source, row.number)
		sub.student, sub.fallbackName = columns.student(row), cmp.Or(row.cell(fallbackColumn), sub.fallbackName)
		if len(c.submissions) >= itemsMax {
			sub.student = student{} // The rest may be anybody's.
			c.addUnreadable(sub, say.Fill("This row and those below were not read: the file has more than {limit} results. Split it.", itemsMax))
			return
		}
		sub.unlabelledCells, sub.rowText = strings.Join(slices.DeleteFunc(row.filled(unlabelled), isResultCell), "\t"), mentionsIn(row, sub.student.name)
		if !c.addTexts(sub, row.cells...) {
			sub.isBlank = len(words(row.cell(linkColumn))) == 0
			c.addProblem(sub, "The row has no link to a result.")
		}
	}
}

// mentionsIn returns the cells of a row without its results, and with the sender's name in one piece. A part of it may be another student's login.
func mentionsIn(row sheetRow, name string) string {
	cells := slices.DeleteFunc(slices.Clone(row.cells), func(cell string) bool { return strings.Contains(name, cell) || isResultCell(cell) })
	return strings.Join(append(cells, name), "\t")
}

// addTexts adds the results in a file's text or a row's cells, and reports whether there were any. Links to challenges count
// only if there is no result: a student may quote the homework.
func (c *collector) addTexts(sub submission, texts ...string) bool {
	for _, prefix := range []string{resultPrefix, lessonPrefix} {
		var found []foundScript
		for _, text := range texts {
			if len(found) <= 2*linksMax { // HTML has each link twice.
				found = append(found, c.findIn(text, prefix)...)
			}
		}
		for i, l := range withoutRepeats(found) {
			if i == linksMax {
				c.addUnreadable(sub, say.Fill("More than {limit} links in one place: the others were not read.", linksMax))
				break
			}
			c.addScript(sub, l)
		}
		if len(found) > 0 {
			return true
		}
	}
	return false
}

// findIn returns the script that a text is, or else those that it links to with a word, and the results that are pasted into it.
func (c *collector) findIn(text, prefix string) (found []foundScript) {
	switch {
	case filekind.IsScript(text):
		return []foundScript{{text: text}}
	case c.bytesLeft < 0 && hasLink(text, prefix):
		return []foundScript{{err: say.Error("the links in this file unpack to far more than results do")}}
	}
	found = findLinks(text, prefix)
	for _, l := range found {
		c.bytesLeft -= l.cost
	}
	if prefix == resultPrefix {
		for _, script := range pastedResults(text) {
			found = append(found, foundScript{text: script})
		}
	}
	return found
}

func (c *collector) addScript(sub submission, l foundScript) {
	err := l.err
	if err == nil {
		sub.parsed, err = parseScript(l.text)
	}
	if err != nil {
		sub.isDamaged = true
		sub.problem = say.Fill("Damaged: {reason}.", say.Edit(describe(err), withoutFullStop))
	}
	c.submissions = append(c.submissions, sub)
}

func (c *collector) addUnreadable(sub submission, problem say.Text) {
	sub.isUnreadable = true
	c.addProblem(sub, problem)
}

func (c *collector) addProblem(sub submission, problem say.Text) {
	sub.problem = problem
	c.submissions = append(c.submissions, sub)
}
