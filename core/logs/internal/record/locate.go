package record

import (
	"bytes"
	"slices"
	"strings"
)

// format is the syntax of a record.
type format uint8

const (
	formatNone     format = iota
	formatJSON            // {"level":"info","ts":"...","msg":"..."}, or a log shipper's object with a record inside
	formatJSONTail        // a JSON record whose start is cut off
	formatConsole         // 2026-03-02T10:00:00.000Z info etcdserver/server.go:1 ... {...}: etcd with --log-format console
	formatCaller          // etcdserver/server.go:1 ...: the same without its time, and perhaps without its level
	formatCapnslog        // 2018-03-14 09:26:51.402118 I | raft: ...: etcd 2 to 3.4
	formatGoLog           // 2015/06/26 09:43:52 etcdserver: ...: etcd 2.0 and 2.1, or later text with the header removed
	formatAncient         // [etcd] Jun 24 09:30:52.286 INFO | ...: etcd 0.4, whose messages are not supported
	formatRaft            // raft2026/12/18 16:06:53 INFO: ...: the raft library's lines in etcd 3.4
	formatProgram         // a header of another program that uses the raft library; see parseProgramHeader
	formatBare            // a message without a header, after a prefix from the journal or another tool
)

// prefixBytesMax limits how far into a line a record may begin.
const prefixBytesMax = 400

// locate returns the format of the record in a line, and where it begins. Most lines of a long log are
// not about raft, so this has to be fast.
func locate(line []byte) (format, int) {
	head := line[:min(len(line), prefixBytesMax)]
	for i, c := range head {
		if c == '{' || i == 0 || !isAlphanumeric(head[i-1]) {
			if f := formatAt(line[i:], i == 0); f != formatNone {
				return f, i
			}
		}
	}
	if i := jsonTailStart(head); i >= 0 {
		return formatJSONTail, i
	}
	if i, isEtcd := journalTagEnd(head); i > 0 {
		// The journal of a whole host also has the lines of other programs.
		if isEtcd || looksLikeRaft(line[i:]) {
			return formatBare, i
		}
		return formatNone, 0
	}
	if program, message := splitJournalLine(line); ContainsAny(program, "etcd") { // syslog's tag, without the id of the process
		return formatBare, len(line) - len(message)
	}
	name, message, is := bytes.Cut(line, []byte(": "))
	// Clients' errors also begin with "etcdserver: ", but only the server logs slow requests.
	isSlowRequest := string(name) == "etcdserver" && ContainsAny(message, " took too long ")
	if is && isTextLogPackage(name) || isSlowRequest {
		return formatGoLog, 0
	}
	if i := prefixEnd(head); looksLikeRaft(line[i:]) {
		return formatBare, i
	}
	if _, caller, _ := cutCallerHeader(line); caller != nil {
		return formatCaller, 0
	}
	return formatNone, 0
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

func isAlphanumeric(c byte) bool { return isDigit(c) || c|' ' >= 'a' && c|' ' <= 'z' }

func hasPrefix(b []byte, prefix string) bool {
	return len(b) >= len(prefix) && string(b[:len(prefix)]) == prefix
}

func hasAnyPrefix(b []byte, prefixes ...string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return hasPrefix(b, prefix) })
}

// ContainsAny reports whether b contains any of the phrases.
func ContainsAny(b []byte, phrases ...string) bool {
	return slices.ContainsFunc(phrases, func(phrase string) bool { return bytes.Contains(b, []byte(phrase)) })
}

// oldPackages are package names that begin messages of etcd 2.0. They are such common words that they identify a record
// only after a timestamp.
var oldPackages = []string{"etcd:", "raft:", "raft.node:", "wal:", "snap:", "discovery:", "etcdserver:"}

// isTextLogPackage reports whether name is one of the package names that etcd's text logs put before each message. It
// excludes "etcdserver", because the errors that clients print begin with that too.
func isTextLogPackage(name []byte) bool {
	switch string(name) {
	case "etcdmain", "rafthttp", "etcdhttp", "embed", "mvcc/backend", "pkg/flags", "pkg/netutil", "pkg/osutil", "pkg/fileutil":
		return true
	}
	return hasPrefix(name, "etcdserver/") && !ContainsAny(name, " ")
}

// formatAt returns the format of the record that b begins with.
func formatAt(b []byte, atLineStart bool) format {
	switch b[0] {
	case '{':
		if isJSONRecord(b, atLineStart) {
			return formatJSON
		}
	case '[':
		if hasPrefix(b, "[etcd] ") && ContainsAny(b, " | ") {
			if _, n := parseSyslogTime(b[len("[etcd] "):]); n > 0 {
				return formatAncient
			}
		}
	case 'r':
		if hasPrefix(b, "raft20") {
			if _, _, n := parseRaftHeader(b); n > 0 {
				return formatRaft
			}
		}
	case '1', '2':
		_, n := parseDateTime(b)
		if n == 0 {
			break
		}
		if len(b) > n+len(" I") && b[n] == ' ' && strings.IndexByte("TDINWEC", b[n+1]) >= 0 && hasPrefix(b[n+len(" I"):], " | ") {
			return formatCapnslog
		}
		if level, _, _ := cutConsoleHeader(b[n:]); level != 0 {
			return formatConsole
		}
		word, _ := cutWord(b[n:])
		name, hasColon := bytes.CutSuffix(word, []byte(":"))
		if b[4] == '/' && hasColon && (isTextLogPackage(name) || slices.Contains(oldPackages, string(word))) {
			return formatGoLog
		}
	}
	if parseProgramHeader(b).level != 0 {
		return formatProgram
	}
	return formatNone
}

// isJSONRecord reports whether b begins with a JSON object that is a record or may contain one. A typical first key is
// enough, because the rest of the object may be on later lines.
func isJSONRecord(b []byte, atLineStart bool) bool {
	b = bytes.TrimLeft(b[1:], " ")
	if len(b) < 3 || b[0] != '"' {
		return false
	}
	name, _, _ := bytes.Cut(b[1:min(len(b), 64)], []byte(`"`))
	switch string(name) {
	case "level", "ts", "logger", "caller", "msg":
		return true
	case "log", "stream", "time", "timestamp", "@timestamp", "message", "severity", "kubernetes":
		if atLineStart {
			return true
		}
	}
	if atLineStart && len(name) > 0 && (name[0] == '_' || name[0] >= 'A' && name[0] <= 'Z') { // the journal's field names, such as MESSAGE or _HOSTNAME
		return true
	}
	if atLineStart {
		return ContainsAny(b, `"msg"`, `message"`, `"log"`, `"line"`, `"MESSAGE"`, `"textPayload"`, `"body"`, `"_raw"`)
	}
	b = b[:min(len(b), 4096)] // A line may have many braces.
	return ContainsAny(b, `"msg"`, `"message"`) && ContainsAny(b, `"level"`, `"caller"`, `"severity"`) || ContainsAny(b, `\"msg\"`) || hasPrefix(b, `"log":`)
}

// jsonTailStart returns where the first complete field begins in a JSON record whose start is cut off, or -1.
func jsonTailStart(head []byte) int {
	message := bytes.Index(head, []byte(`"msg":`))
	if message < 0 || bytes.IndexByte(head[:message], '{') >= 0 {
		return -1
	}
	for _, name := range [...]string{`"level":`, `"ts":`, `"logger":`, `"caller":`} {
		if i := bytes.Index(head[:message], []byte(name)); i >= 0 {
			return i
		}
	}
	return message
}

// cutWord splits the first word from a text. Spaces and tabs separate words.
func cutWord(b []byte) (word, rest []byte) {
	b = skipBlanks(b)
	for i, c := range b {
		if c == ' ' || c == '\t' {
			return b[:i], b[i:]
		}
	}
	return b, nil
}

func skipBlanks(b []byte) []byte { return bytes.TrimLeft(b, " \t") }

// cutConsoleHeader parses what follows the time in zap's console format: the level, an optional name of the logger, and the
// caller. The level is 0 if the header is invalid. A paste may have turned the tabs between them into spaces.
func cutConsoleHeader(b []byte) (level byte, caller, rest []byte) {
	word, rest := cutWord(b)
	if level = parseLevel(word); level == 0 {
		return 0, nil, nil
	}
	for range 2 {
		if caller, rest = cutWord(rest); ContainsAny(caller, ".go:") && isDigit(caller[len(caller)-1]) {
			return level, caller, skipBlanks(rest)
		}
	}
	return 0, nil, nil
}

// cutCallerHeader parses a console header from which the time was removed: an optional level, and a caller in etcd's
// source. caller is nil if there is none, or if no message follows it, as in a stack trace.
func cutCallerHeader(b []byte) (level byte, caller, rest []byte) {
	caller, rest = cutWord(b)
	if level = parseLevel(caller); level != 0 {
		caller, rest = cutWord(rest)
	}
	rest = skipBlanks(rest)
	hasMessage := len(rest) > 0 && !hasPrefix(rest, "+0x")
	if !hasMessage || !ContainsAny(caller, ".go:") || !isDigit(caller[len(caller)-1]) || !isEtcdCaller(caller) {
		return 0, nil, nil
	}
	return level, caller, rest
}

// parseRaftHeader parses a header such as "raft2026/12/18 16:06:53 INFO: ". n is its length, or 0 if it is
// invalid.
func parseRaftHeader(b []byte) (at timestamp, level []byte, n int) {
	at, length := parseDateTime(b[len("raft"):])
	if length == 0 {
		return timestamp{}, nil, 0
	}
	n = len("raft") + length
	end := bytes.Index(b[n:], []byte(": "))
	if end < 0 || end > 8 {
		return timestamp{}, nil, 0
	}
	return at, bytes.TrimSpace(b[n : n+end]), n + end + 2
}

// journalTagEnd returns the end of a tag such as "etcd[811]: ", or 0, and whether the program is etcd.
func journalTagEnd(head []byte) (n int, isEtcd bool) {
	end := bytes.Index(head, []byte("]: "))
	if end < 0 {
		return 0, false
	}
	i := len(bytes.TrimRight(head[:end], "0123456789")) - 1
	if i == end-1 || i <= 0 || head[i] != '[' || head[i-1] == ' ' {
		return 0, false
	}
	program := head[bytes.LastIndexByte(head[:i], ' ')+1 : i]
	return end + 3, bytes.Contains(program, []byte("etcd"))
}

// looksLikeRaft reports whether a text begins like a message of the raft library.
func looksLikeRaft(b []byte) bool {
	n := IDLength(b)
	return n >= 8 && n <= 16 && n < len(b) && b[n] == ' ' || isRaftMessage(b)
}
