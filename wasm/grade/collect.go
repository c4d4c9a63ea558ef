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
	"glassraft/wasm/grade/table"
	"glassraft/wasm/internal/filekind"
)

// Files come from students, so these constants limit the work that a file can cause.
const (
	// FileBytesMax is the size of the largest file that is read. A spreadsheet of this size has some 30,000 links.
	FileBytesMax = 32 << 20
	itemsMax     = 20_000 // files, rows or results in one spreadsheet or archive
	linksMax     = 100    // in one row or text
	// A file's links may unpack to unpackedFactor times its size, plus scriptBytesMax. Real links roughly double.
	unpackedFactor = 10
)

// submission is a result that was found, or a file, row or email that should have contained one.
type submission struct {
	path           string // the file's path, including any enclosing archives
	source         string // for display: the path and, in a spreadsheet, the row
	key            string // source, numbered if several results share it
	mailPath       string // for an attachment, the path of the outermost email
	isTopLevelFile bool   // the submission is a whole file outside any folder or archive
	fallbackName   string // shown as the student's name if no other is known

	student         student   // the uploader, or else the sender
	sender          student   // from the row or the email, even if there is an uploader
	unlabelledCells string    // the cells that columns.unlabelled selects, joined by tabs
	rowText         string    // the row's cells other than results, which may name a partner
	group           []student // all uploaders
	lms             string    // the name of the LMS, or ""
	uploaderSpan    uploaderSpan

	parsed            *parsedScript // nil if there is a problem
	problem           string
	isReceipt         bool  // the file is a Blackboard receipt
	isDamaged         bool  // a link or a script was found, but can't be parsed
	isUnreadable      bool  // the file, or a part of it, can't be read
	isEmpty           bool  // the file is empty
	fileWithoutResult *File // set if the file is readable but contains no result
	isBlank           bool  // the row's link cell is empty
}

func (sub submission) isChallenge() bool { return sub.parsed != nil && sub.parsed.result == nil }

func (sub submission) isResult() bool { return sub.parsed != nil && sub.parsed.result != nil }

// mayHoldResult reports whether a submission is a result, or could be one if it could be read.
func (sub submission) mayHoldResult() bool {
	return sub.isResult() || sub.isDamaged || sub.isUnreadable
}

// lateMark matches Canvas's LATE in a file name (at the start, with anonymous grading), and a folder or an archive
// named just "late". Elsewhere the word may be part of a name.
var lateMark = regexp.MustCompile(`_(LATE|late)_\d|(^|/)LATE_anon_|(?i:(^|/)late(\.zip)?/)`)

// isLate reports whether an LMS or a teacher has marked an upload as late.
func (sub submission) isLate() bool { return lateMark.MatchString(sub.path) }

func (sub submission) typedName() string {
	if !sub.isResult() {
		return ""
	}
	return sub.parsed.result.Name
}

// collector finds the results in one file.
type collector struct {
	*reader
	template    submission // the fields that all of the file's submissions share
	bytesLeft   int        // how many more bytes the file's links may unpack to
	submissions []submission
}

// collect returns the submissions in a file that is nested in depth archives. There is at least one, unless the file is
// metadata from an operating system or an LMS.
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
		if err = r.readGradescope(f.Name, validUTF8(string(content))); err == nil {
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

// readText returns the text of a file that should be Unicode. Bytes that aren't UTF-8 become U+FFFD.
func readText(f File) (string, error) {
	content, err := read(f)
	if err != nil {
		return "", err
	}
	return newReader(table.Settings{}).decode(f.Name, content)
}

var errEmpty = say.Error("it is empty")

// addContent adds the results in a file that isn't an archive.
func (c *collector) addContent(content []byte, depth int) error {
	if isMail, err := c.addMail(content, depth); isMail {
		return err
	}
	text, err := c.decode(c.template.path, content)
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

// addRows adds the results in each row of a sheet. A row without a result becomes a submission with a problem.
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
			sub.student = student{} // The unread rows could belong to anybody.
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

// mentionsIn joins the cells of a row, except for results. Cells that hold part of the sender's name are replaced by
// the full name, because a first or last name alone could be another student's login.
func mentionsIn(row sheetRow, name string) string {
	cells := slices.DeleteFunc(slices.Clone(row.cells), func(cell string) bool { return strings.Contains(name, cell) || isResultCell(cell) })
	return strings.Join(append(cells, name), "\t")
}

// addTexts adds the results in a file's text or a row's cells, and reports whether it added anything. It looks for
// links to challenges only if there is no result, because a student may quote the assignment.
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

// findIn returns the scripts in a text: the text itself if it is a script, or else the links with the given prefix and,
// for resultPrefix, any pasted results.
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
