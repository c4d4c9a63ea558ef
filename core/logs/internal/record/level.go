package record

import "bytes"

// levelOf returns the level that a word names, or 0.
func levelOf(word []byte) byte {
	switch string(word) {
	case "debug", "DEBUG":
		return 'D'
	case "info", "INFO":
		return 'I'
	case "warn", "WARN", "warning", "WARNING":
		return 'W'
	case "error", "ERROR", "dpanic", "DPANIC":
		return 'E'
	case "panic", "PANIC":
		return 'P'
	case "fatal", "FATAL":
		return 'F'
	}
	return 0
}

// Quiet reports whether the level of a record is known, and below that of a warning.
func (rec *Record) Quiet() bool {
	return rec.Level == 'I' || rec.Level == 'N' || rec.Level == 'D' || rec.Level == 'T'
}

// Fatal reports whether a record says that its process ends with an error.
func (rec *Record) Fatal() bool {
	return rec.Level == 'P' || rec.Level == 'F' || rec.Level == 'C' ||
		bytes.HasPrefix(rec.Message, []byte("panic: ")) || bytes.HasPrefix(rec.Message, []byte("fatal error: "))
}

// Cause returns the field "error" of a JSON record, which often says more than its message.
func (rec *Record) Cause() []byte { return rec.field(`"error"`) }

// field returns a field of a JSON record, before or after its message. The name has its quotes.
func (rec *Record) field(quoted string) []byte {
	for rest := rec.object; ; {
		name, value, after, ok := field(rest)
		if !ok {
			return nil
		}
		if string(name) == quoted {
			return text(value)
		}
		rest = after
	}
}

// findLevel looks for a level among the first words of a text in an unknown form, and returns what follows it.
// In lower case, a level needs a mark, because "info" and "error" are ordinary words.
func findLevel(text []byte) (level byte, rest []byte) {
	rest, before := text, byte(' ')
	for labels := 0; labels <= labelsMax && len(rest) > 0; {
		if _, n := timeOf(rest); n > 0 {
			rest = rest[n:]
			continue
		}
		end := bytes.IndexAny(rest, " \t")
		if end < 0 {
			break
		}
		if end > 0 {
			word, named := bytes.CutPrefix(rest[:end], []byte("level="))
			word = bytes.Trim(word, "[]:")
			if level = levelOf(word); level != 0 && (named || word[0] < 'a' || before == '\t' && rest[end] == '\t') {
				return level, rest[end+1:]
			}
			if len(word) == len("I1218") && bytes.IndexByte([]byte("IWEF"), word[0]) >= 0 { // klog: the level, the month and the day
				if _, _, n := clockOf(rest[end+1:]); n > 0 {
					return word[0], rest[end+1+n:]
				}
			}
			labels++
		}
		before, rest = rest[end], rest[end+1:]
	}
	return 0, text
}

// bare reads a text that has no form of etcd's.
func (rec *Record) bare(text []byte) {
	rec.Level, rec.Message = findLevel(text)
	if _, rest, is := bytes.Cut(rec.Message, []byte("\t")); is && rec.Level != 0 { // the caller, the message and the fields
		rec.Message, rec.object, _ = bytes.Cut(rest, []byte("\t{"))
	}
}
