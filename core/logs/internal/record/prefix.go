package record

import "bytes"

// prefixWordsMax is the maximum number of words, such as host or pod names, before a message in an unknown format. Text
// that looks like a record but comes later in the line is probably quoted in a sentence.
const prefixWordsMax = 3

// prefixEnd returns the length of the timestamps and labels that log viewers put before a bare message.
func prefixEnd(line []byte) int {
	end := 0
	for labels := 0; labels <= prefixWordsMax; {
		rest := line[end:]
		if looksLikeRaft(rest) {
			return end
		}
		if _, n := parseTimestamp(rest); n > 0 {
			end += n
			continue
		}
		next := bytes.IndexAny(rest, " \t")
		if next < 0 || bytes.ContainsAny(rest[:next], "\"{;`") {
			return end
		}
		if next > 0 && rest[0] != '|' { // A table has bars between its columns.
			labels++
		}
		end += next + 1
	}
	return end
}

// parseTimestamp parses a timestamp in any supported format at the beginning of b.
func parseTimestamp(b []byte) (at timestamp, n int) {
	if at, n = parseDateTime(b); n > 0 {
		return at, n
	}
	return parseSyslogTime(b)
}

// parsePrefix parses the text that other tools have put before a record. It returns the time and the
// name of the writer: a host, a pod or a container.
func parsePrefix(b []byte) (at timestamp, writer []byte) {
	for b = skipBlanks(b); len(b) > 0; b = skipBlanks(b) {
		if t, n := parseTimestamp(b); n > 0 {
			if at == (timestamp{}) || at.coarse && !t.coarse {
				at = t
			}
			b = b[n:]
			continue
		}
		word, rest := cutWord(b)
		if writer == nil && isWriterName(word) {
			writer = word
		}
		b = rest
	}
	return at, shortWriterName(writer)
}

// isWriterName reports whether a word of a prefix can name the writer.
func isWriterName(word []byte) bool {
	switch string(word) {
	case "stdout", "stderr", "F", "P", "|", ">", "-", "INFO", "WARN", "ERROR", "UTC", "CET", "CEST":
		return false
	case "etcd:", "dockerd:", "k3s:", "panic:": // syslog tags with no host before them, and a Go panic
		return false
	case "Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun":
		return false
	}
	if bytes.HasSuffix(word, []byte("]:")) && word[0] != '[' { // a syslog tag, such as "etcd[811]:"
		return false
	}
	if bytes.Count(word, []byte(".")) == 3 && word[len(word)-1] == ':' { // talosctl puts the node's address first
		return true
	}
	return bytes.ContainsFunc(word, func(c rune) bool { return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' })
}

// shortWriterName shortens the name of a writer: "[pod/etcd-host1/etcd]" to "etcd-host1", and grep's
// "etcd-1.log:12:" to "etcd-1.log".
func shortWriterName(word []byte) []byte {
	word = bytes.TrimLeft(word, "`>\"'")
	if rest, is := bytes.CutPrefix(word, []byte("[pod/")); is {
		word, _, _ = bytes.Cut(rest, []byte("/"))
		return word
	}
	for {
		shorter := bytes.TrimRight(word, "0123456789")
		if !bytes.HasSuffix(shorter, []byte(":")) {
			return word
		}
		word = shorter[:len(shorter)-1]
	}
}
