package record

import "bytes"

// reportStray passes a line without a record to r.Stray, unless the journal shows that it is from
// another program and not about etcd. open is the previous record, or nil.
func (r *Reader) reportStray(number int, text []byte, open *line) {
	if r.Stray == nil || len(text) == 0 {
		return
	}
	program, message := splitJournalLine(text)
	switch string(program) {
	case "":
		message = withoutPrefix(text)
	case "systemd", "kernel": // These may log why the etcd process ended.
		if !bytes.Contains(message, []byte("etcd")) {
			return
		}
	default:
		var last []byte
		if open != nil {
			last, _ = splitJournalLine(open.text)
		}
		if !bytes.Contains(program, []byte("etcd")) && !bytes.Equal(program, last) {
			return
		}
	}
	rec := &r.strayRecord
	*rec = Record{Line: number, Stray: true, text: text, etcdFormat: bytes.Contains(program, []byte("etcd"))}
	rec.parseUnformatted(message)
	if rec.Message = bytes.TrimSpace(rec.Message); len(rec.Message) > 0 {
		r.Stray(rec)
	}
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

// withoutPrefix removes what kubectl, containerd and Compose write in front of a line.
func withoutPrefix(text []byte) []byte {
	if bytes.HasPrefix(text, []byte("[pod/")) {
		_, text, _ = bytes.Cut(text, []byte(" "))
	} else if name, rest, is := bytes.Cut(text, []byte(" | ")); is && !bytes.Contains(bytes.TrimSpace(name), []byte(" ")) {
		text = rest
	}
	if _, n := parseDateTime(text); n > 0 && (n == len(text) || text[n] == ' ') {
		text = text[n:]
	}
	for _, mark := range []string{" stderr F", " stdout F"} {
		text = bytes.TrimPrefix(text, []byte(mark))
	}
	return text
}

// etcdMarkers are package paths and field names that identify a line as one of etcd's.
var etcdMarkers = []string{"etcdserver/", "etcdmain/", "etcdhttp/", "rafthttp/", "v3rpc/", "embed/", "mvcc/", "wal/", "local-member-id"}

// FromEtcd reports whether a record shows that etcd wrote it, and not another program with the same log format.
func (rec *Record) FromEtcd() bool {
	if rec.etcdFormat || rec.InStackTrace() && bytes.Contains(rec.text, []byte("/etcd/")) {
		return true
	}
	for _, name := range etcdMarkers {
		if rec.Level != 0 && bytes.Contains(rec.text, []byte(name)) {
			return true
		}
	}
	return false
}

// InStackTrace reports whether a record looks like a line of a Go program's stack trace.
func (rec *Record) InStackTrace() bool {
	if rec.Level != 0 {
		return false
	}
	text := bytes.TrimSpace(rec.Message)
	for _, begin := range []string{"goroutine ", "created by ", "[signal ", "panic("} {
		if bytes.HasPrefix(text, []byte(begin)) {
			return true
		}
	}
	first, rest, _ := bytes.Cut(text, []byte(" "))
	if bytes.Contains(first, []byte(".go:")) || bytes.Contains(first, []byte(".s:")) {
		return len(rest) == 0 || bytes.HasPrefix(rest, []byte("+0x"))
	}
	return bytes.Contains(first, []byte(".")) && bytes.Contains(first, []byte("(")) && bytes.HasSuffix(text, []byte(")"))
}
