package record

import (
	"bytes"
	"strconv"
	"unicode/utf16"
	"unicode/utf8"
)

// Fields is the unparsed JSON text of a record's fields.
type Fields []byte

// All calls yield with each field until it returns false. Strings come without quotes and
// escapes; other values come as they are written.
func (f Fields) All(yield func(name, value []byte) bool) {
	for rest := []byte(f); ; {
		name, value, after, ok := cutField(rest)
		if !ok || !yield(unquote(name), unquote(value)) {
			return
		}
		rest = after
	}
}

// cutField splits the first field from the rest of a JSON object. The name and a string value keep their
// quotes. It also accepts a truncated object, which is common in pasted logs.
func cutField(b []byte) (name, value, rest []byte, ok bool) {
	b = bytes.TrimLeft(b, " \t{,")
	if len(b) == 0 || b[0] != '"' {
		return nil, nil, nil, false
	}
	n := stringEnd(b)
	name, b = b[:n], bytes.TrimLeft(b[n:], " \t")
	if len(b) == 0 || b[0] != ':' {
		return nil, nil, nil, false
	}
	b = bytes.TrimLeft(b[1:], " \t")
	if n = valueEnd(b); n == 0 {
		return nil, nil, nil, false
	}
	return name, bytes.TrimRight(b[:n], " "), b[n:], true
}

// cutTruncatedField returns the first field of b if its value is a string or an object that was cut off. It closes such
// a string with an ellipsis, so that a truncated number in it is not mistaken for a complete one.
func cutTruncatedField(b []byte) (name, value []byte) {
	b = bytes.TrimLeft(b, " \t{,")
	if len(b) == 0 || b[0] != '"' {
		return nil, nil
	}
	n := stringEnd(b)
	name, value = b[:n], bytes.TrimLeft(b[n:], " :")
	switch {
	case n == 0 || len(value) < 2:
	case value[0] == '{':
		return name, value
	case value[0] == '"' && stringEnd(value) == 0:
		value = bytes.TrimRight(value, ".…>\\ ")
		return name, append(value[:len(value):len(value)], ` ..."`...)
	}
	return nil, nil
}

// stringEnd returns the length of the string that b begins with, 0 if it has no end.
func stringEnd(b []byte) int {
	for i := 1; i < len(b); {
		next := bytes.IndexByte(b[i:], '"')
		if next < 0 {
			return 0
		}
		i += next + 1
		escapes := i - 1 - len(bytes.TrimRight(b[:i-1], `\`))
		if escapes%2 == 0 {
			return i
		}
	}
	return 0
}

// valueEnd returns the length of the JSON value that b begins with, 0 if it has no end.
func valueEnd(b []byte) int {
	depth := 0
	for i := 0; i < len(b); i++ {
		switch b[i] {
		case '"':
			n := stringEnd(b[i:])
			if n == 0 {
				return 0
			}
			if i += n - 1; depth == 0 {
				return i + 1
			}
		case '{', '[':
			depth++
		case '}', ']':
			if depth == 0 {
				return i
			}
			if depth--; depth == 0 {
				return i + 1
			}
		case ',':
			if depth == 0 {
				return i
			}
		}
	}
	return 0
}

// unquote returns a string without its quotes and escapes, and any other value unchanged.
func unquote(raw []byte) []byte {
	if len(raw) < 2 || raw[0] != '"' {
		return raw
	}
	raw = raw[1 : len(raw)-1]
	if bytes.IndexByte(raw, '\\') < 0 {
		return raw
	}
	plain := make([]byte, 0, len(raw))
	for i := 0; i < len(raw); i++ {
		if raw[i] != '\\' || i+1 == len(raw) {
			plain = append(plain, raw[i])
			continue
		}
		i++
		switch c := raw[i]; c {
		case 'n':
			plain = append(plain, '\n')
		case 't':
			plain = append(plain, '\t')
		case 'r', 'b', 'f':
			plain = append(plain, ' ')
		case 'u':
			r, n := parseUnicodeEscape(raw[i+1:])
			plain = utf8.AppendRune(plain, r)
			i += n
		default:
			plain = append(plain, c)
		}
	}
	return plain
}

// parseUnicodeEscape parses the digits after \u: one UTF-16 code unit, or a surrogate pair with another
// \u in between.
func parseUnicodeEscape(b []byte) (r rune, n int) {
	unit, err := strconv.ParseUint(string(b[:min(len(b), 4)]), 16, 16)
	if err != nil || len(b) < 4 {
		return utf8.RuneError, 0
	}
	if utf16.IsSurrogate(rune(unit)) && len(b) >= 10 && hasPrefix(b[4:], `\u`) {
		if low, n := parseUnicodeEscape(b[6:10]); n > 0 {
			return utf16.DecodeRune(rune(unit), low), 10
		}
	}
	return rune(unit), 4
}
