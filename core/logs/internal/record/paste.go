package record

import (
	"bytes"
	"slices"
	"unicode/utf8"
)

// paste holds the state for repairing pasted logs. Chats, terminals and web pages break a record into several lines,
// glue several records into one line, and add quoting and escapes.
type paste struct {
	glued        []byte // the unread rest of a line that contains several records
	buffer       []byte // holds glued
	number       int    // the number of that line
	joined       []joinedLine
	maxWidths    [2]int // the length of the longest part of any broken record, before and after unescaping
	lastWidth    int    // the length of the most recent part
	wrapsAtWords bool   // the file's lines are broken between words
	width        int    // the width of the line that was read last
	foldWidth    int    // the width at which text records were found to be wrapped; 0 if they weren't
	scratch      []byte
}

// joinedLine is the position of a line within the text of a broken record.
type joinedLine struct{ number, from, to int }

// findRecord reads lines into l until one contains a record. prev is the previous record, or nil. The lines in between
// are joined to prev while it is incomplete, and are otherwise added to prev.more and reported as stray.
func (r *Reader) findRecord(l, prev *line) bool {
	l.format = formatNone
	r.paste.joined = r.paste.joined[:0]
	joining := prev != nil && prev.isIncomplete()
	for count := 0; r.nextLine(l, prev); {
		if joining && l.looksLikeRestOf(prev) {
			l.format = formatNone
		}
		if l.format != formatNone {
			return true
		}
		if prev != nil && len(l.text) > 0 && count < wrappedLinesMax {
			count++
			program, message := r.splitStray(l.text, prev)
			joining = joining && len(program) == 0 && !isCrash(message) && !isOtherComponent(message)
			if joining {
				end := len(prev.text)
				r.paste.joined = append(r.paste.joined, joinedLine{l.number, end, end + len(message)})
				prev.text = append(prev.text, message...)
				joining = prev.isIncomplete()
				continue
			}
			prev.more = append(prev.more, l.text...)
		}
		if len(bytes.TrimSpace(l.text)) > 0 {
			r.StrayLines++
		}
		if isEscaped(l.text) {
			l.text = unescape(l.text)
		}
		r.reportStray(l.number, l.text, prev)
	}
	return false
}

func isJournalLine(text []byte) bool {
	program, _ := splitJournalLine(text)
	return len(program) > 0
}

// nextLine reads the next line into l and locates its record. If several records are glued into one line, each call
// returns one of them. prev is the previous record, or nil.
func (r *Reader) nextLine(l, prev *line) bool {
	p := &r.paste
	l.more, l.isGlued = l.more[:0], len(p.glued) > 0
	if l.isGlued && !isCutHeader(p.glued, prev) {
		f, start := locate(p.glued[:min(len(p.glued), 4096)])
		n := recordEnd(p.glued, f, start)
		l.number, l.width, l.text = p.number, p.width, append(l.text[:0], p.glued[:n]...)
		p.glued = skipBlanks(p.glued[n:])
		l.format, l.start = locate(l.text)
		p.locateEscaped(l)
		return true
	}
	text, ok := r.from.appendLine(l.text[:0], r.Lines)
	if !ok {
		l.format = formatNone
		return false
	}
	r.Lines++
	l.number = r.Lines
	l.text, l.wrappedBy = unwrap(withoutQuoting(text))
	widthAbove := p.width
	p.width = utf8.RuneCount(l.text)
	l.width = p.width
	if l.isGlued {
		p.restoreHeader(l)
	} else if prev != nil && (p.unfold(l, prev, widthAbove) || p.cutTail(l, prev)) {
		return true
	}
	dropGlue(l, prev)
	l.format, l.start = locate(l.text)
	dropTail(l)
	if l.format == formatNone {
		p.splitOff(l) // Only the first of several escaped records may be complete.
	}
	if p.locateEscaped(l) && len(p.glued) == 0 {
		p.splitOff(l)
	}
	return true
}

// locateEscaped locates a record that has escapes, and removes them. It returns false if the record is broken and keeps
// them for now, because a line break may split an escape sequence.
func (p *paste) locateEscaped(l *line) bool {
	if l.format == formatJSON || !isEscaped(l.text) {
		return true
	}
	p.scratch = unescape(append(p.scratch[:0], l.text...))
	if f, start := locate(p.scratch); f != formatNone {
		whole := line{text: p.scratch, format: f, start: start}
		if l.format, l.start = f, start; f == formatJSONTail || whole.isIncomplete() {
			l.start = min(start, len(l.text))
			return false
		}
		l.text = append(l.text[:0], p.scratch...)
	}
	return true
}

// splitOff moves what follows the first record of l to p.glued.
func (p *paste) splitOff(l *line) {
	if n := recordEnd(l.text, l.format, l.start); n < len(l.text) {
		p.holdBack(l, n)
		l.format, l.start = locate(l.text)
	}
}

// holdBack moves the text of l from an offset on to p.glued.
func (p *paste) holdBack(l *line, from int) {
	p.buffer = append(p.buffer[:0], l.text[from:]...)
	p.glued, p.number, l.text = skipBlanks(p.buffer), l.number, l.text[:from]
}

// looksLikeRestOf reports whether l, although it was recognised as a record, is probably the continuation of the broken
// record prev.
func (l *line) looksLikeRestOf(prev *line) bool {
	isBare := l.format == formatBare && !isJournalLine(l.text)
	// The line may have been broken off just before a JSON object within the record.
	isFieldValue := l.format == formatJSON && l.start == 0 && bytes.HasSuffix(prev.text, []byte(`":`)) && !hasPrefix(l.text, `{"level"`)
	return isBare || l.format == formatJSONTail || isFieldValue
}

// withoutQuoting removes Markdown and email quoting (">" and backquotes) from a line.
func withoutQuoting(text []byte) []byte {
	rest := text
	for hasPrefix(rest, ">") || hasPrefix(rest, "&gt; ") {
		if rest[0] == '>' && len(rest) > 1 && rest[1] != ' ' && rest[1] != '>' && rest[1] != '{' {
			break
		}
		rest = bytes.TrimPrefix(bytes.TrimPrefix(bytes.TrimPrefix(rest, []byte("&gt;")), []byte(">")), []byte(" "))
	}
	if hasCodeMarks(rest) {
		rest = bytes.Trim(rest, "`")
		isFence := hasPrefix(text, "```") && !bytes.ContainsAny(rest, " \t{") // perhaps with a language
		if isFence {
			rest = nil
		}
	}
	if len(rest) == len(text) {
		return text
	}
	return append(text[:0], rest...)
}

// recordEnd returns the length of the first record in a line, with its prefix. More may follow if a newline was lost.
func recordEnd(text []byte, f format, start int) int {
	body := text[start:]
	switch f {
	case formatNone:
		if hasPrefix(text, "{&") { // JSON with HTML escapes
			if end := valueEnd(text); end > 0 && hasPrefix(skipBlanks(text[end:]), "{") {
				return end
			}
		}
		return len(text)
	case formatJSON, formatJSONTail:
		if len(body) > 0 && body[len(body)-1] == '}' && bytes.IndexByte(body[1:], '{') < 0 {
			return len(text)
		}
		return start + jsonEnd(body, f)
	}
	// Search for a second record that begins like the first: with the same month in the journal, or else the same year.
	key := bytes.TrimPrefix(body, []byte("raft"))
	if isJournalLine(text) {
		key = text
	} else if f == formatBare {
		return len(text)
	}
	key = key[:min(len(key), 4)]
	for from := start + len("raft2"); from < len(text); from++ {
		i := bytes.Index(text[from:], key)
		if i < 0 {
			break
		}
		from += i
		next := text[from:min(len(text), from+prefixBytesMax)]
		if bytes.HasSuffix(text[:from], []byte("raft")) && formatAt(text[from-len("raft"):], false) == formatRaft {
			return from - len("raft")
		}
		if formatAt(next, false) != formatNone || isJournalLine(next) {
			return from
		}
		if bare := withoutPrefix(next); len(bare) > 0 && formatAt(bare, false) != formatNone {
			return from
		}
	}
	return len(text)
}

// jsonEnd returns the length of the JSON record that b begins with, which may be truncated. It looks at longer and longer parts of b,
// so that a line with thousands of records takes linear time.
func jsonEnd(b []byte, f format) int {
	for n := 512; ; n *= 4 {
		part := b[:min(n, len(b))]
		next := bytes.Index(part[1:], []byte(`{"level":`)) + 1
		if next > 0 && bytes.HasSuffix(bytes.TrimRight(part[:next], " "), []byte(`":`)) { // a shipper's object around a record
			next = 0
		}
		if next > 0 {
			part = part[:next]
		}
		if end := valueEnd(part); end > 0 && f == formatJSON {
			if len(b)-end <= 8 && len(bytes.Trim(b[end:], " \t,]\"'|")) == 0 {
				return len(b)
			}
			return end
		}
		if next > 0 || len(part) == len(b) {
			return len(part)
		}
	}
}

// hasCodeMarks reports whether a line begins with a backquote, or ends with one that is not part of its message.
func hasCodeMarks(text []byte) bool {
	endsWithMark := bytes.HasSuffix(text, []byte("`")) && (bytes.Count(text, []byte("`"))%2 == 1 || bytes.HasSuffix(text, []byte("}`")))
	return hasPrefix(text, "`") || endsWithMark
}

// isIncomplete reports whether a record with fields continues on the next line.
func (l *line) isIncomplete() bool {
	isJSON := l.format == formatJSON || l.format == formatJSONTail
	hasFields := isJSON || l.format == formatConsole && consoleFieldsStart(l.text) >= 0
	if !hasFields {
		return false
	}
	text := bytes.TrimRight(l.text, " \t")
	body := text[min(l.start, len(text)):]
	if bytes.HasSuffix(text, []byte("}")) { // The brace may belong to a value.
		return l.format == formatJSON && bytes.LastIndexByte(body, '{') > 0 && !hasBackslashedRecord(body) && valueEnd(body) == 0
	}
	return l.format != formatJSON || valueEnd(body) == 0
}

// finishRecord repairs a record once all its lines have been read: it restores lost spaces and removes escapes.
func (r *Reader) finishRecord(l *line) {
	p := &r.paste
	if len(p.joined) > 0 && l.isIncomplete() { // The record was truncated, so the following lines may not be part of it.
		for _, part := range p.joined {
			r.reportStray(part.number, l.text[part.from:part.to], l)
		}
		if first := p.joined[0]; !ContainsAny(l.text[first.from:first.to], `"`, "&quot;") {
			l.text, p.joined = l.text[:first.from], nil
		}
	}
	if len(p.joined) > 0 {
		p.restoreSpaces(l)
	}
	if l.format == formatJSON && len(p.joined) == 0 && hasPrefix(l.text[l.start:], `{"`) {
		return
	}
	if isEscaped(l.text) {
		l.text = unescape(l.text)
	} else if len(p.joined) == 0 {
		return
	}
	if l.format, l.start = locate(l.text); l.format == formatNone {
		l.format = formatBare
	}
}

// restoreSpaces puts back the spaces that were lost where a record was wrapped between words. It recognises word
// wrapping by parts that are shorter than the longest part. A terminal, by contrast, breaks every line at the same
// column and loses no spaces.
func (p *paste) restoreSpaces(l *line) {
	measure := func(from, to int) [2]int {
		part := l.text[from:to]
		n, before := utf8.RuneCount(part), 0
		if from == 0 && l.isGlued { // Other records take up the start of the line.
			before = l.width - n
		}
		p.scratch = unescape(append(p.scratch[:0], part...))
		return [2]int{before + n, before + utf8.RuneCount(p.scratch)}
	}
	from := 0
	for _, next := range p.joined {
		if from > 0 || l.start == 0 { // Skip a first part with a prefix, which may have been added after wrapping.
			n := measure(from, next.from)
			p.maxWidths = [2]int{max(p.maxWidths[0], n[0]), max(p.maxWidths[1], n[1])}
		}
		from = next.from
	}
	from, added := 0, 0
	for _, next := range p.joined {
		at := next.from + added
		part, rest := l.text[from:at], l.text[at:next.to+added]
		n := measure(from, at)
		word, _ := cutWord(rest)
		isNarrow := n[0] < p.maxWidths[0] && n[1] < p.maxWidths[1] && n[0] != p.lastWidth
		wordOverflows := n[0]+len(word) >= p.maxWidths[0]
		brokeEarly := isNarrow && wordOverflows && (from > 0 || l.start == 0 || p.wrapsAtWords)
		brokeAtWord := brokeEarly || p.wrapsAtWords && bytes.IndexByte(part, ' ') >= 0
		isText := func(c byte) bool {
			return isAlphanumeric(c) || c == '(' || c == ')' || c == '[' || c == ']' || c == ':' || c == ','
		}
		isInText := len(part) > 0 && len(rest) > 0 && isText(part[len(part)-1]) && isText(rest[0])
		if brokeAtWord && isInText {
			p.wrapsAtWords = p.wrapsAtWords || n[0]+1 < p.maxWidths[0] && l.start == 0
			l.text = slices.Insert(l.text, at, ' ')
			added++
		}
		from, p.lastWidth = next.from+added, n[0]
	}
}

// escapes pairs HTML escapes and typographic characters with the plain text that they replaced.
var escapes = [...][2]string{
	{"&amp;", "&"}, {"&quot;", `"`}, {"&#34;", `"`}, {"&#034;", `"`}, {"&#x22;", `"`}, {"&gt;", ">"}, {"&lt;", "<"}, {"&#39;", "'"}, {"&#039;", "'"},
	{"&#x27;", "'"}, {"&#x2F;", "/"}, {"&nbsp;", " "}, {"<br>", ""}, {"<br/>", ""}, {"<br />", ""},
	{"“", `"`}, {"”", `"`}, {"„", `"`}, {"‘", "'"}, {"’", "'"}, {"\u00a0", " "},
}

// isEscaped reports whether unescape would change a text.
func isEscaped(text []byte) bool {
	hasEntities := bytes.IndexByte(text, '&') >= 0 && ContainsAny(text, "&quot;", "&#", "&gt;", "&lt;", "&amp;", "&nbsp;")
	hasCurlyQuotes := bytes.IndexByte(text, 0xe2) >= 0 && ContainsAny(text, "“", "”")
	hasHardSpaces := bytes.IndexByte(text, 0xa0) >= 0 && ContainsAny(text, "\u00a0")
	return hasEntities || hasCurlyQuotes || hasHardSpaces || hasBackslashedRecord(text)
}

// hasBackslashedRecord reports whether a text has a JSON record that was copied out of a string, with its backslashes.
func hasBackslashedRecord(text []byte) bool {
	i := bytes.IndexByte(text, '{')
	return i >= 0 && hasPrefix(text[i:], `{\"level\"`)
}

// unescape replaces escapes with their characters. It may overwrite b.
func unescape(b []byte) []byte {
	for _, e := range escapes {
		if ContainsAny(b, e[0]) {
			b = bytes.ReplaceAll(b, []byte(e[0]), []byte(e[1]))
		}
	}
	if hasBackslashedRecord(b) {
		i := bytes.IndexByte(b, '{')
		quoted := append(append([]byte{'"'}, bytes.TrimRight(b[i:], `", `)...), '"')
		b = append(b[:i], bytes.TrimRight(unquote(quoted), "\n")...)
	}
	return b
}
