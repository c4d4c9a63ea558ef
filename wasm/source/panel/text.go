package panel

import (
	"go/scanner"
	"go/token"
	"strings"

	"glassraft/wasm/source/probe"
	"glassraft/wasm/vdom"
)

// fileText is a file, cut into rows and coloured.
type fileText struct {
	lines []string // without their indentation
	rows  []*row
}

// row is a line of code, or a paragraph of a comment. The listing is often narrower than the library's comments, so
// their lines are joined and the browser rewraps them.
type row struct {
	first, last int // its lines, counted from 1
	indent      int // in tabs
	pieces      []piece
	isComment   bool
	isProse     bool // a comment that needs no fixed width

	plain *vdom.Group // a cache of drawPlainRow's result
}

// piece is text in one colour. The class is "k" for keywords, "c" for comments, "s" for strings and numbers, and otherwise "".
type piece struct{ text, class string }

func newFileText(file *probe.File) *fileText {
	t, classes, offset := &fileText{}, colours(file.Text), 0
	for line := range strings.Lines(file.Text) {
		indent := len(line) - len(strings.TrimLeft(line, "\t"))
		text := strings.TrimRight(line[indent:], "\n")
		t.lines = append(t.lines, text)
		number := len(t.lines)
		t.add(&row{first: number, last: number, indent: indent, pieces: pieces(text, classes[offset+indent:])})
		offset += len(line)
	}
	return t
}

// add adds a row, or joins it to the paragraph that it continues.
func (t *fileText) add(r *row) {
	r.isComment = len(r.pieces) == 1 && r.pieces[0].class == "c"
	words, isSentence := strings.CutPrefix(t.lines[r.first-1], "// ")
	r.isProse = r.isComment && isSentence && !strings.Contains(" "+words, "  ") && !strings.Contains(words, "\t")
	if n := len(t.rows); n > 0 && r.isProse && !startsItem(words) {
		// Assume that a line shorter than this ends its paragraph.
		const lineMin = 50
		before := t.rows[n-1]
		words, isQuoted := strings.CutPrefix(words, "> ") // A joined quotation keeps only its first ">".
		isAlike := before.isProse && before.indent == r.indent && isQuoted == before.isQuotation()
		if isAlike && len(t.lines[r.first-2])+4*r.indent >= lineMin {
			before.last = r.last
			start := before.pieces[0].text
			isHyphenated := strings.HasSuffix(start, "-") && !strings.HasSuffix(start, " -")
			before.pieces[0].text += when(!isHyphenated, " ") + words
			return
		}
	}
	t.rows = append(t.rows, r)
}

// isQuotation reports whether a row of prose quotes something.
func (r *row) isQuotation() bool { return strings.HasPrefix(r.pieces[0].text, "// > ") }

// startsItem reports whether a comment's line begins with the bullet or the number of a list.
func startsItem(words string) bool {
	first, _, _ := strings.Cut(words, " ")
	rest := strings.TrimLeft(first, "(0123456789")
	return first == "-" || first == "*" || rest != first && (rest == "." || rest == ")")
}

// colours returns the class of each byte of a file, or 0 if it has none.
func colours(text string) []byte {
	classes := make([]byte, len(text))
	var s scanner.Scanner
	file := token.NewFileSet().AddFile("", -1, len(text))
	s.Init(file, []byte(text), nil, scanner.ScanComments)
	for {
		pos, kind, literal := s.Scan()
		var class byte
		switch {
		case kind == token.EOF:
			return classes
		case kind == token.COMMENT:
			class = 'c'
		case kind.IsKeyword():
			class = 'k'
		case kind.IsLiteral() && kind != token.IDENT:
			class = 's'
		default:
			continue
		}
		for i := range len(literal) {
			classes[file.Offset(pos)+i] = class
		}
	}
}

// pieces cuts a line where the class of its bytes changes.
func pieces(line string, classes []byte) (list []piece) {
	for from, to := 0, 0; from < len(line); from = to {
		for to < len(line) && classes[to] == classes[from] {
			to++
		}
		list = append(list, piece{line[from:to], when(classes[from] != 0, string(rune(classes[from])))})
	}
	return list
}

// lastLine returns the number of a site's last line, not counting the body of a function or a function literal.
func lastLine(site *probe.Site) int {
	if site.Kind == probe.Function {
		return site.Line
	}
	// In probe.Table.Sites, a function literal comes after the statement that contains it and after that statement's
	// conditions.
	for _, s := range probe.Library().Sites[site.ID+1:] {
		if s.Parent != site {
			break
		}
		if s.Kind == probe.Function {
			return s.Line
		}
	}
	return site.EndLine
}
