package record

import (
	"bytes"
	"slices"
)

// This file repairs pastes that are both wrapped and glued. One line then holds the end of a record and the start of
// the next, and that end must not be taken for a prefix, which would name the writer.

// cutTail reports whether l completes the JSON object of prev and goes on with another record. If so, it leaves only
// the end of prev in l, and moves the rest to p.glued.
func (p *paste) cutTail(l, prev *line) bool {
	fields := prev.fields()
	if fields == nil || !prev.isIncomplete() {
		return false
	}
	p.scratch = append(append(append(p.scratch[:0], '{'), fields...), l.text...)
	end := valueEnd(p.scratch) - len("{") - len(fields)
	if end <= 0 || ContainsAny(l.text[:end], `{"level":`) { // prev was truncated.
		return false
	}
	rest := skipBlanks(l.text[end:])
	if f, _ := locate(rest); f == formatNone && !isCutHeader(rest, prev) && !isEscaped(rest) {
		return false
	}
	p.holdBack(l, end)
	l.format = formatNone
	return true
}

// fields returns the text of a record's JSON object after the opening brace, or nil if the record has no such object.
func (l *line) fields() []byte {
	body := l.text[min(l.start, len(l.text)):]
	switch l.format {
	case formatJSONTail:
		return body
	case formatJSON, formatConsole:
		_, fields, _ := bytes.Cut(body, []byte("{"))
		return fields
	}
	return nil
}

// isCutHeader reports whether text, the end of a line, begins like the record prev, but is too short to be recognised.
func isCutHeader(text []byte, prev *line) bool {
	if prev == nil || len(text) == 0 || len(text) > prefixBytesMax || prev.fields() == nil {
		return false
	}
	beginsAlike := bytes.HasPrefix(skipBlanks(prev.text), text[:min(len(text), len("2006"))]) || text[0] == '{'
	f, _ := locate(unescape(slices.Clone(text)))
	return beginsAlike && (f == formatNone || f == formatBare && prev.format == formatJSON)
}

// restoreHeader puts p.glued, the cut header of a record, in front of the next line, unless that has its own.
func (p *paste) restoreHeader(l *line) {
	isWholePrefix := hasPrefix(l.text, "{") && !bytes.Contains(p.glued, []byte("{"))
	if isWholePrefix || len(l.text) > 0 && formatAt(l.text, false) == formatNone {
		l.text = slices.Insert(l.text, 0, p.glued...)
	}
	p.glued = nil
}

// unfold reports whether l continues the text record prev. If so, it appends l to prev, and moves any further records to
// p.glued. Nothing marks the end of such a record, so the evidence is that a terminal makes all lines equally wide.
// widthAbove is the width of the line above l.
func (p *paste) unfold(l, prev *line, widthAbove int) bool {
	isText := prev.format != formatJSON && prev.format != formatJSONTail
	if !isText || p.width > widthAbove || len(prev.more) > 0 || len(prev.text) > wrappedLinesMax*widthAbove {
		return false
	}
	isFolded := p.width == widthAbove || widthAbove == p.foldWidth
	if !isFolded && !prev.isGlued || !mayContinue(l.text, prev) {
		return false
	}
	p.scratch = append(append(p.scratch[:0], prev.text...), l.text...)
	end := recordEnd(p.scratch, prev.format, prev.start)
	if !isFolded && end == len(p.scratch) {
		return false
	}
	prev.text, l.text = append(prev.text[:0], p.scratch[:end]...), append(l.text[:0], p.scratch[end:]...)
	if f, start := locate(prev.text); f != formatNone { // The line break may have been inside the header.
		prev.format, prev.start = f, start
	}
	p.foldWidth, p.joined = widthAbove, p.joined[:0]
	p.holdBack(l, 0)
	l.format = formatNone
	return true
}

// mayContinue reports whether a line lacks the beginning that a record like prev would have.
func mayContinue(text []byte, prev *line) bool {
	switch {
	case len(text) == 0, isCrash(text), isOtherComponent(text):
		return false
	case isJournalLine(prev.text):
		return !isJournalLine(text)
	}
	hasTimestamp := prev.format == formatCapnslog || prev.format == formatRaft || prev.format == formatConsole
	return hasTimestamp && prev.start == 0 && formatAt(text, true) == formatNone && !isJournalLine(text)
}

// dropGlue removes the space between two JSON records if the line was wrapped just before it. It would pass for a prefix.
func dropGlue(l, prev *line) {
	followsRecord := prev != nil && prev.format == formatJSON && prev.start == 0
	if followsRecord && hasPrefix(l.text, " {") && !prev.isIncomplete() {
		l.text, l.isGlued = slices.Delete(l.text, 0, 1), true
	}
}

// dropTail removes the end of an earlier record from the front of a line, if the start of that record is missing.
func dropTail(l *line) {
	prefix := bytes.TrimRight(l.text[:l.start], " \t")
	isTail := bytes.HasSuffix(prefix, []byte("}")) && bytes.Count(prefix, []byte("}")) > bytes.Count(prefix, []byte("{"))
	if l.format == formatJSON && isTail {
		l.text, l.start = slices.Delete(l.text, 0, l.start), 0
	}
}
