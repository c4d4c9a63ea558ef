package record

import "bytes"

// format is the syntax of a record.
type format uint8

const (
	formatNone     format = iota
	formatJSON            // {"level":"info","ts":"...","msg":"..."}: etcd 3.4 to today
	formatWrapped         // a JSON object of Docker or the journal, with the record inside
	formatCapnslog        // 2018-03-14 09:26:51.402118 I | raft: ...: etcd 2 to 3.4
	formatRaft            // raft2026/12/18 16:06:53 INFO: ...: the raft library's lines in etcd 3.4
	formatBare            // a message without a header, after a prefix from the journal or another tool
)

// prefixBytesMax limits how far into a line a record may begin.
const prefixBytesMax = 400

// locate returns the format of the record in a line, and where it begins. Most lines of a long log are
// not about raft, so this has to be fast.
func locate(line []byte) (format, int) {
	if len(line) == 0 {
		return formatNone, 0
	}
	if f := detectJSON(line); f != formatNone {
		return f, 0
	}
	head := line[:min(len(line), prefixBytesMax)]
	for i := 1; i < len(head); i++ {
		next := bytes.IndexByte(head[i:], '{')
		if next < 0 {
			break
		}
		if i += next; detectJSON(line[i:]) == formatJSON {
			return formatJSON, i
		}
	}
	if i := findCapnslog(head); i >= 0 {
		return formatCapnslog, i
	}
	if i := bytes.Index(head, []byte("raft20")); i >= 0 {
		if _, _, n := parseRaftHeader(head[i:]); n > 0 {
			return formatRaft, i
		}
	}
	if i, isEtcd := journalTagEnd(head); i > 0 {
		// The journal of a whole host also has the lines of other programs.
		if isEtcd || looksLikeRaft(line[i:]) {
			return formatBare, i
		}
		return formatNone, 0
	}
	if i := prefixEnd(head); looksLikeRaft(line[i:]) {
		return formatBare, i
	}
	return formatNone, 0
}

// detectJSON returns formatJSON if b begins with a JSON record of etcd, formatWrapped if it begins with
// an object that may contain one, and formatNone otherwise.
func detectJSON(b []byte) format {
	if len(b) < 4 || b[0] != '{' || b[1] != '"' {
		return formatNone
	}
	end := bytes.IndexByte(b[2:], '"')
	if end < 0 {
		return formatNone
	}
	switch name := b[2 : end+2]; string(name) {
	case "level", "ts", "logger", "caller", "msg":
		return formatJSON
	case "log", "stream", "time", "timestamp", "message", "kubernetes":
		return formatWrapped
	default:
		if len(name) > 0 && (name[0] == '_' || name[0] >= 'A' && name[0] <= 'Z') { // the journal's field names, such as MESSAGE or _HOSTNAME
			return formatWrapped
		}
	}
	return formatNone
}

// capnslogHeaderBytes is the length of "2018-03-14 09:26:51.402118 I" in front of " | ".
const capnslogHeaderBytes = 28

// findCapnslog returns where a record of formatCapnslog begins, or -1.
func findCapnslog(head []byte) int {
	for from := 0; ; {
		i := bytes.Index(head[from:], []byte(" | "))
		if i < 0 {
			return -1
		}
		i += from
		from = i + 1
		start := i - capnslogHeaderBytes
		if start < 0 || head[i-2] != ' ' {
			continue
		}
		if _, n := parseDateTime(head[start:]); n == capnslogHeaderBytes-2 {
			return start
		}
	}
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
	i := end - 1
	for i > 0 && head[i] >= '0' && head[i] <= '9' {
		i--
	}
	if i == end-1 || i <= 0 || head[i] != '[' || head[i-1] == ' ' {
		return 0, false
	}
	program := head[bytes.LastIndexByte(head[:i], ' ')+1 : i]
	return end + 3, bytes.Contains(program, []byte("etcd"))
}

// looksLikeRaft reports whether a text begins like a message of the raft library.
func looksLikeRaft(b []byte) bool {
	if bytes.HasPrefix(b, []byte("raft.node: ")) || bytes.HasPrefix(b, []byte("newRaft ")) {
		return true
	}
	n := 0
	for n < len(b) && (b[n] >= '0' && b[n] <= '9' || b[n] >= 'a' && b[n] <= 'f') {
		n++
	}
	return n >= 8 && n <= 16 && n < len(b) && b[n] == ' '
}
