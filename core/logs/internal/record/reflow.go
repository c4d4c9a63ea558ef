package record

import (
	"bytes"
	"slices"
	"unicode/utf8"
)

// This file repairs pastes that are run together and then wrapped between words. No single line shows that, so it
// looks at whole paragraphs.

// reflow returns a text in which each record of such a paragraph is whole, on the line where it began. The other lines
// of the paragraph are left empty, so that line numbers don't change.
func reflow(text []byte) []byte {
	lines := bytes.Split(text, []byte("\n"))
	var paragraph [][]byte
	for i := range len(lines) + 1 {
		if i < len(lines) {
			if bare := withoutQuoting(slices.Clone(bytes.TrimRight(lines[i], "\r"))); len(bare) > 0 {
				paragraph = append(paragraph, bare)
				continue
			}
		}
		if width := wrapWidth(paragraph); width > 0 {
			copy(lines[i-len(paragraph):], splitRecords(joinWords(paragraph, width)))
		}
		paragraph = nil
	}
	return bytes.Join(lines, []byte("\n"))
}

// wrapWidth returns the width at which lines were wrapped between words, or 0 if they weren't. The first word of each
// line must be too long for the line above. A terminal's lines are full and break anywhere, so one line must end
// early, or most must end at a space.
func wrapWidth(lines [][]byte) (width int) {
	for _, text := range lines {
		width = max(width, utf8.RuneCount(text))
	}
	const trimmedMax = 2 // the blanks that a terminal's line may have lost at its end
	endsEarly := false
	for i := 1; i < len(lines); i++ {
		room := width - utf8.RuneCount(lines[i-1])
		if word, _ := cutWord(lines[i]); utf8.RuneCount(word) < room {
			return 0
		}
		endsEarly = endsEarly || room > trimmedMax
	}
	if endsEarly {
		return width
	}
	all, atSpaces := bytes.Join(lines, []byte("\n")), 0
	for i := 1; i < len(lines); i++ {
		if utf8.RuneCount(lines[i-1]) < width || hasSpaceElsewhere(lines[i-1], lines[i], all) {
			atSpaces++
		}
	}
	if 2*atSpaces < len(lines) {
		return 0
	}
	return width
}

// joinWords joins wrapped lines, with the spaces that were dropped. starts has the offset of each line in the result.
func joinWords(lines [][]byte, width int) (text []byte, starts []int) {
	all := bytes.Join(lines, []byte("\n"))
	for i, next := range lines {
		if i > 0 && (utf8.RuneCount(lines[i-1]) < width || !isInsideWord(text, next, all, width)) {
			text = append(text, ' ')
		}
		starts = append(starts, len(text))
		text = append(text, next...)
	}
	return text, starts
}

// isInsideWord reports whether the break after a full line cuts a word, which happens only to words that are longer
// than a line.
func isInsideWord(before, after, all []byte, width int) bool {
	head := before[bytes.LastIndexAny(before, " \t")+1:]
	tail, _ := cutWord(after)
	isLong := utf8.RuneCount(head)+utf8.RuneCount(tail) > width
	return isLong && !hasPrefix(after, `{"level"`) && !hasSpaceElsewhere(before, after, all)
}

// hasSpaceElsewhere reports whether the text around a line break occurs with a space in all, the whole paragraph.
// That is likely if there was one, because records repeat.
func hasSpaceElsewhere(before, after, all []byte) bool {
	const contextBytes = 4
	spaced := slices.Concat(before[max(0, len(before)-contextBytes):], []byte(" "), after[:min(len(after), contextBytes)])
	return bytes.Contains(all, spaced)
}

// splitRecords returns a line for each of starts, with the records of text that begin in it. It returns nil unless the
// text was certainly wrapped: a record begins in the middle of a line, or a console record ends on a later line.
func splitRecords(text []byte, starts []int) [][]byte {
	first, prefixBytes := locate(text)
	if first == formatNone {
		return nil
	}
	lines, prefixWords := make([][]byte, len(starts)), len(bytes.Fields(text[:prefixBytes]))
	isWrapped := false
	for rest := text; len(rest) > 0; {
		at := len(text) - len(rest)
		next, _ := slices.BinarySearch(starts, at+1)
		f, start := locate(rest)
		end := recordEnd(rest, f, start)
		record := bytes.TrimSpace(rest[:end])

		wordsBefore := len(bytes.Fields(text[starts[next-1]:at]))
		isGlued := wordsBefore > 0 && (wordsBefore != prefixWords || start > 0)
		endsLater := next < len(starts) && starts[next] < at+len(record)
		isWrapped = isWrapped || isGlued || f == formatConsole && endsLater && bytes.HasSuffix(record, []byte(`"}`))

		lines[next-1] = bytes.TrimSpace(slices.Concat(lines[next-1], []byte(" "), record))
		rest = skipBlanks(rest[end:])
	}
	if !isWrapped {
		return nil
	}
	return lines
}
