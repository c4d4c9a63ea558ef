package fact

import (
	"bytes"
	"slices"

	"glassraft/core/logs/internal/record"
)

// An echo is a part of a line in which etcd repeats its input: a client's request, a user name, a server name or a
// flag's value. An echo can contain any text, so signs inside it must be ignored. These are the texts that precede an
// echo.
var (
	beforeQuotedEcho = []string{"request ", "response ", "key:", "range_end:", "ServerName ", "invalid value ", "invalid boolean value ", "user ", "role "}
	// These echoes extend to the end of the text.
	beforeFinalEcho = []string{"for user", "user:", "role:", "auth token:", "DNSNames", "but not defined:"}
)

// nextEcho returns the bounds of the first echo from an offset on. Both are len(text) if there is none.
func nextEcho(text []byte, offset int) (from, to int) {
	for at := offset; at < len(text); at++ {
		switch {
		case text[at] == ' ' && endsWithAny(text[:at], beforeFinalEcho):
			return at, len(text)
		case text[at] == '"' && endsWithAny(bytes.TrimRight(text[:at], `\`), beforeQuotedEcho):
			return at, endOfQuoted(text, at)
		}
	}
	return len(text), len(text)
}

// endOfQuoted returns the offset just after the quoted string that begins at open. A quote after a colon does not end
// the string: it opens a nested string, as in key:"x", whose backslashes were lost in copying.
func endOfQuoted(text []byte, open int) int {
	for at := open + 1; at < len(text); at++ {
		switch {
		case text[at] == '\\':
			at++
		case text[at] == '"' && text[at-1] != ':':
			return at + 1
		}
	}
	return len(text)
}

func endsWithAny(text []byte, ends []string) bool {
	return slices.ContainsFunc(ends, func(end string) bool { return bytes.HasSuffix(text, []byte(end)) })
}

// containsOutsideEchoes reports whether text contains any of the phrases outside its echoes.
func containsOutsideEchoes(text []byte, phrases []string) bool {
	if !record.ContainsAny(text, phrases...) {
		return false
	}
	for at := 0; at < len(text); {
		from, to := nextEcho(text, at)
		if record.ContainsAny(text[at:from], phrases...) {
			return true
		}
		at = to
	}
	return false
}
