package record

import (
	"bytes"
	"slices"
	"strings"
)

// parseLevel converts the name of a log level into its letter, as in Record.Level. It returns 0 for any
// other word.
func parseLevel(word []byte) byte {
	switch string(word) {
	case "debug", "DEBUG", "DEBU", "trace":
		return 'D'
	case "info", "INFO", "Info", "NOTICE":
		return 'I'
	case "warn", "WARN", "warning", "WARNING", "Warning":
		return 'W'
	case "error", "ERROR", "ERRO", "Error", "dpanic", "DPANIC":
		return 'E'
	case "panic", "PANIC", "PANI":
		return 'P'
	case "fatal", "FATAL", "FATA", "CRITICAL":
		return 'F'
	}
	return 0
}

// BelowWarning reports whether a record has a known level that is lower than warning.
func (rec *Record) BelowWarning() bool {
	return rec.Level == 'I' || rec.Level == 'N' || rec.Level == 'D' || rec.Level == 'T'
}

// Fatal reports whether a record announces a panic or a fatal error.
func (rec *Record) Fatal() bool {
	return rec.Level == 'P' || rec.Level == 'F' || rec.Level == 'C' || isCrash(rec.Message)
}

// ErrorText returns the field "error" of a JSON record, which often says more than its message.
func (rec *Record) ErrorText() []byte { return rec.field(`"error"`) }

// Calls returns the functions in the field "stacktrace" of a JSON record, innermost first.
func (rec *Record) Calls() []string {
	return slices.DeleteFunc(strings.Fields(string(rec.field(`"stacktrace"`))), func(word string) bool { return strings.Contains(word, ":") })
}

// field returns the value of any field of a JSON record, or nil. The name must include its double quotes.
func (rec *Record) field(quoted string) []byte {
	for rest := rec.object; ; {
		name, value, after, ok := cutField(rest)
		if !ok {
			if name, value = cutTruncatedField(rest); name == nil {
				return nil
			}
		}
		if string(name) == quoted {
			return unquote(value)
		}
		rest = after
	}
}

// findLevel looks for a level among the first words of a text in an unknown format, and returns what follows
// it. A lower-case level counts only after "level=", in brackets or between tabs, because "info" and "error" are
// ordinary words.
func findLevel(text []byte) (level byte, rest []byte) {
	rest, before := text, byte(' ')
	for labels := 0; labels <= prefixWordsMax && len(rest) > 0; {
		if _, n := parseTimestamp(rest); n > 0 {
			rest = rest[n:]
			continue
		}
		end := bytes.IndexAny(rest, " \t")
		if end < 0 {
			break
		}
		if end > 0 {
			word, named := bytes.CutPrefix(rest[:end], []byte("level="))
			named = named || hasPrefix(word, "[") && word[len(word)-1] == ']'
			word = bytes.Trim(word, "[]:")
			if level = parseLevel(word); level != 0 && (named || word[0] < 'a' || before == '\t' && rest[end] == '\t') {
				return level, rest[end+1:]
			}
			if len(word) == len("I1218") && bytes.IndexByte([]byte("IWEF"), word[0]) >= 0 { // klog's header: the level's letter, then the month and the day
				if _, _, n := parseClock(rest[end+1:]); n > 0 {
					rest = rest[end+1+n:]
					source, message, found := bytes.Cut(rest, []byte("] "))
					if found && len(source) < 80 && ContainsAny(source, ".go:") {
						rest = message
					}
					return word[0], rest
				}
			}
			labels++
		}
		before, rest = rest[end], rest[end+1:]
	}
	return 0, text
}

// parseUnformatted reads the level and the message of a text that is in none of etcd's formats.
func (rec *Record) parseUnformatted(text []byte) {
	rec.Level, rec.Message = findLevel(text)
	if _, rest, is := bytes.Cut(rec.Message, []byte("\t")); is && rec.Level != 0 { // like zap's console format, but with another time or caller
		rec.Message, rec.object, _ = bytes.Cut(rest, []byte("\t{"))
	}
}
