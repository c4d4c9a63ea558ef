package record

import "bytes"

// reportStray passes a stray line to r.Stray, unless it is a tool's own output, or is from another program and not
// about etcd. prev is the previous record, or nil.
func (r *Reader) reportStray(number int, text []byte, prev *line) {
	if r.Stray == nil || len(text) == 0 {
		return
	}
	program, message := r.splitStray(text, prev)
	isNote := isStatusLine(message) || isToolNote(message) || prev != nil && prev.format == formatConsole && isZapFrame(message)
	if isNote {
		return
	}
	prefix := text[:len(text)-len(message)]
	r.noteStrayEnding(number, prefix, message)
	switch string(program) {
	case "":
	case "systemd", "kernel": // These may log why the etcd process ended.
		if !ContainsAny(message, "etcd") {
			return
		}
	default:
		var last []byte
		if prev != nil {
			last, _ = splitJournalLine(prev.text)
		}
		if !r.mayRunEtcd(program) && !bytes.Equal(program, last) {
			return
		}
	}
	rec := &r.strayRecord
	*rec = Record{Line: number, Stray: true, text: text, etcdFormat: ContainsAny(program, "etcd")}
	rec.parseUnformatted(message)
	if rec.Message = bytes.TrimSpace(rec.Message); len(rec.Message) == 0 || !r.keepIfAboutEtcd(rec, message) {
		return
	}
	at, writer := parsePrefix(prefix)
	rec.Writer = r.intern(writer)
	if at.zoned || r.prefixClock.known { // A time in an unknown zone could be hours off, so don't use it.
		r.setTime(rec, timestamp{}, at)
	}
	r.Stray(rec)
}

// splitStray removes the prefix from a stray line. program is empty unless the line is from the journal. prev is the
// previous record, or nil.
func (r *Reader) splitStray(text []byte, prev *line) (program, message []byte) {
	if program, message = splitJournalLine(text); len(program) > 0 {
		return program, message
	}
	if message = withoutPrefix(text); len(message) < len(text) {
		return nil, message
	}
	if prev != nil && prev.start > 0 && prev.format != formatJSONTail && bytes.HasPrefix(text, prev.text[:prev.start]) {
		return nil, text[prev.start:]
	}
	rest := text
	for range prefixWordsMax { // Look for a panic after a prefix that differs from prev's.
		word, after := cutWord(rest)
		rest = skipBlanks(after)
		if isCrash(rest) || isCrash(withoutPrefix(rest)) {
			first, _ := cutWord(text)
			namesWriter := r.writers[string(shortWriterName(first))] != "" || ContainsAny(first, "etcd")
			followsNumber := bytes.HasSuffix(word, []byte(":")) && isDigit(word[0])
			if namesWriter || followsNumber {
				return nil, withoutPrefix(rest)
			}
		}
	}
	return nil, text
}

// isCrash reports whether a text begins like a Go panic or a fatal error of the Go runtime.
func isCrash(text []byte) bool { return hasPrefix(text, "panic: ") || hasPrefix(text, "fatal error: ") }

// withoutPrefix removes what kubectl, containerd and Compose write in front of a line.
func withoutPrefix(text []byte) []byte {
	if first, rest := cutWord(text); hasPrefix(text, "[pod/") {
		text = bytes.TrimPrefix(rest, []byte(" "))
	} else if rest = skipBlanks(rest); len(first) > 0 && (hasPrefix(rest, "| ") || string(rest) == "|") {
		text = rest[min(2, len(rest)):]
	}
	if _, n := parseDateTime(text); n > 0 && (n == len(text) || text[n] == ' ' || text[n] == '\t') {
		text = text[min(n+1, len(text)):]
	}
	if hasAnyPrefix(text, "stderr F", "stdout F", "stderr P", "stdout P") {
		return text[min(len("stderr F "), len(text)):]
	}
	return text
}

// isStatusLine reports whether a line is one that systemctl status or its pager prints around the log. It excludes the
// lines that may say that etcd failed, such as "Process:" and "Active: failed".
func isStatusLine(text []byte) bool {
	word, rest := cutWord(text)
	switch string(word) {
	case "●", "○", "×", "Loaded:", "Docs:", "man:etcd", "Tasks:", "Memory:", "CPU:", "CGroup:", "Drop-In:", "Hint:":
		return true
	case "Active:":
		return hasPrefix(rest, " active (running)")
	case "Main":
		return hasPrefix(rest, " PID: ") && !ContainsAny(rest, "code=")
	case "lines":
		return len(rest) > 1 && isDigit(rest[1])
	}
	return hasPrefix(word, "└─") || hasPrefix(word, "├─")
}

// isZapFrame reports whether a line is part of the stack trace that zap's console format prints below an error. In the
// JSON format, the trace is a field of the record instead.
func isZapFrame(text []byte) bool {
	word, rest := cutWord(text)
	if len(rest) > 0 {
		return false
	}
	hasPackage := ContainsAny(word, "/") || hasPrefix(word, "main.") || hasPrefix(word, "runtime.")
	isFunction := hasPackage && bytes.IndexByte(word, '.') > 0 && word[len(word)-1] != ')'
	return isFunction || ContainsAny(word, ".go:", ".s:")
}

// splitJournalLine splits a line of the journal or syslog: "Dec 18 16:06:55 host1 etcd[811]: message".
// For other lines, program is empty.
func splitJournalLine(text []byte) (program, message []byte) {
	_, n := parseTimestamp(text)
	if n == 0 || n == len(text) || text[n] != ' ' {
		return nil, text
	}
	_, rest, _ := bytes.Cut(text[n+1:], []byte(" "))
	tag, message, _ := bytes.Cut(rest, []byte(" "))
	tag, is := bytes.CutSuffix(tag, []byte(":"))
	program, _, numbered := bytes.Cut(tag, []byte("["))
	if _, syslog := parseSyslogTime(text); !is || !numbered && syslog == 0 && string(program) != "kernel" {
		return nil, text
	}
	return program, message
}

// InStackTrace reports whether a record looks like a line of a Go program's stack trace.
func (rec *Record) InStackTrace() bool {
	if rec.Level != 0 {
		return false
	}
	text := bytes.TrimSpace(rec.Message)
	if hasAnyPrefix(text, "goroutine ", "created by ", "[signal ", "panic(") {
		return true
	}
	first, rest, _ := bytes.Cut(text, []byte(" "))
	if bytes.Contains(first, []byte(".go:")) || bytes.Contains(first, []byte(".s:")) {
		return len(rest) == 0 || bytes.HasPrefix(rest, []byte("+0x"))
	}
	return bytes.Contains(first, []byte(".")) && bytes.Contains(first, []byte("(")) && bytes.HasSuffix(text, []byte(")"))
}
