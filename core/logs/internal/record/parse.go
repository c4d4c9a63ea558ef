package record

import (
	"bytes"
	"strconv"
)

// wrappersMax is how many log shippers may have wrapped a record.
const wrappersMax = 3

// parse parses the record in a line into r.Record.
func (r *Reader) parse(l *line) {
	rec := &r.Record
	*rec = Record{Line: l.number, text: l.text}
	var outer envelope
	var at timestamp
	before, body, f := l.text[:l.start], l.text[l.start:], l.format
	if l.start > 0 && f != formatJSONTail {
		outer.at, outer.writer = parsePrefix(before)
	}
	for depth := 0; f == formatJSON || f == formatJSONTail; depth++ {
		var inner []byte
		if at, inner = rec.parseJSON(body, &outer); inner == nil || depth == wrappersMax {
			break
		}
		*rec = Record{Line: l.number, text: inner}
		var start int
		if f, start = locate(inner); f == formatNone {
			_, message := r.splitStray(inner, nil)
			start = len(inner) - len(message)
		}
		at, before, body = timestamp{}, inner[:start], inner[start:]
		outer.addPrefix(before)
	}
	var n int // the length of the time or the header
	switch f {
	case formatJSON, formatJSONTail:
	case formatConsole: // It has the same messages and fields as a JSON record.
		at, n = parseDateTime(body)
		rec.Level, rec.caller, rec.Message = cutConsoleHeader(body[n:])
		rec.cutConsoleFields()
	case formatCaller:
		rec.Level, rec.caller, rec.Message = cutCallerHeader(body)
		rec.cutConsoleFields()
	case formatProgram:
		at = r.parseProgram(body, &outer)
	case formatCapnslog:
		at, n = parseDateTime(body)
		rec.Level, rec.Message, rec.etcdFormat = body[n+1], withoutPackage(body[n+len(" I | "):]), true
	case formatGoLog:
		at, n = parseDateTime(body)
		rec.Message, rec.etcdFormat = withoutPackage(skipBlanks(body[n:])), true
	case formatAncient:
		at, _ = parseSyslogTime(body[len("[etcd] "):])
		rec.Message, rec.etcdFormat = body, true
	case formatRaft:
		var level []byte
		at, level, n = parseRaftHeader(body)
		rec.Message, rec.etcdFormat = body[n:], true
		if len(level) > 0 {
			rec.Level = level[0]
		}
	default:
		r.parseBare(before, body, outer.program)
	}
	if rec.Program == Etcd && hasSmallID(rec.Message) {
		rec.Program = OtherProgram
	}
	r.isDgraph = r.isDgraph || rec.Program == Dgraph
	if f != formatNone && len(outer.program) > 0 && rec.FromEtcd() {
		r.hostProgram = append(r.hostProgram[:0], outer.program...)
	}
	rec.Message = bytes.TrimRight(rec.Message, " \t")
	rec.More, rec.wrappedBy = l.more, l.wrappedBy
	r.setTime(rec, at, outer.at)
	rec.Writer = r.intern(outer.writer)
}

// parseBare parses a message that lacks etcd's header. before is its prefix, and program is the name of the program
// that wrote it, if an envelope gave one.
func (r *Reader) parseBare(before, body, program []byte) {
	rec := &r.Record
	if rec.Level, _ = findLevel(before); rec.Level != 0 {
		rec.Message = body
	} else {
		rec.parseUnformatted(body)
	}
	if len(program) > 0 && !r.mayRunEtcd(program) && !looksLikeRaft(rec.Message) || !r.keepIfAboutEtcd(rec, body) {
		rec.Level, rec.Message, rec.Foreign = 0, nil, true
	}
	rec.etcdFormat = !rec.Foreign && (ContainsAny(before, "etcd") || ContainsAny(program, "etcd"))
}

// withoutPackage removes the name of the package that text logs put before a message.
func withoutPackage(message []byte) []byte {
	if name, rest, is := bytes.Cut(message, []byte(": ")); is && bytes.IndexByte(name, ' ') < 0 && string(name) != "raft.node" {
		return rest
	}
	return message
}

// cutConsoleFields splits the fields from the message of a record in the console format.
func (rec *Record) cutConsoleFields() {
	rec.JSON = true
	if i := consoleFieldsStart(rec.Message); i >= 0 {
		rec.Message, rec.Fields = rec.Message[:i], rec.Message[i:]
		rec.object = rec.Fields
	}
}

// consoleFieldsStart returns where the fields begin in a record of formatConsole, or -1.
func consoleFieldsStart(b []byte) int {
	if i := bytes.Index(b, []byte("\t{")); i >= 0 {
		return i
	}
	return bytes.Index(b, []byte(` {"`))
}

// parseJSON parses a JSON record and returns its time. If the object is an envelope, it stores the metadata in outer
// and returns the line inside.
func (rec *Record) parseJSON(b []byte, outer *envelope) (at timestamp, inner []byte) {
	rec.JSON, rec.object = true, b
	for rest := b; ; { // This is the order in which etcd writes the fields.
		name, value, after, ok := cutField(rest)
		if !ok {
			break
		}
		switch rest = after; string(name) {
		case `"level"`:
			rec.Level = parseLevel(unquote(value))
			continue
		case `"ts"`:
			at = parseJSONTime(value)
			continue
		case `"caller"`:
			rec.caller = unquote(value)
			continue
		case `"logger"`:
			continue
		case `"msg"`:
			if rec.Level != 0 && at != (timestamp{}) && rec.caller != nil {
				rec.Message, rec.Fields = unquote(value), rest
				return at, nil
			}
		}
		break
	}
	return rec.parseReordered(b, outer)
}

// parseJSONTime parses a time in a JSON record: a date and time, or a number of seconds, milliseconds, microseconds or
// nanoseconds since 1970.
func parseJSONTime(value []byte) timestamp {
	value = unquote(value)
	if at, n := parseSpacedZone(value); n > 0 {
		return at
	}
	if len(value) == 0 || !isDigit(value[0]) {
		return timestamp{}
	}
	number, err := strconv.ParseFloat(string(value), 64)
	if err != nil || number <= 0 || number > 1e19 {
		return timestamp{}
	}
	switch {
	case number < 1e11:
		number *= 1e6
	case number < 1e14:
		number *= 1e3
	case number >= 1e17:
		number /= 1e3
	}
	return timestamp{at: Time(number), zoned: true}
}

// Every time zone's offset is a multiple of zoneStep.
const zoneStep = 15 * Minute

func roundToZone(t Time) Time { return (t+zoneStep/2+100*Day)/zoneStep*zoneStep - 100*Day }

// prefixClock relates the local times in a file's prefixes, such as the journal's, to the times of its records.
type prefixClock struct {
	known bool
	ahead Time // how far a prefix's time is ahead of its record's
	zone  Time // the records' offset from UTC
}

// setTime sets a record's time from its own timestamp or, without one, from the prefix's (outer). If only
// one of the two has a time zone, the other's zone is derived from the difference between them.
func (r *Reader) setTime(rec *Record, own, outer timestamp) {
	switch local := outer != (timestamp{}) && !outer.zoned; {
	case local && own.zoned:
		ahead := roundToZone((outer.at - own.at) % Day)
		r.prefixClock = prefixClock{true, (ahead+Day+11*Hour)%Day - 11*Hour, own.zone}
	case own == (timestamp{}):
		if own = outer; local && r.prefixClock.known {
			own.at, own.zone, own.zoned = own.at-r.prefixClock.ahead, r.prefixClock.zone, true
		}
	}
	if own.noYear && outer != (timestamp{}) && !outer.noYear {
		own = outer
	}
	if !own.zoned && outer.zoned {
		own.zone, own.zoned = roundToZone(own.at-(outer.at-outer.zone)), true
		if own.coarse && !outer.coarse {
			own.at, own.coarse = outer.at-outer.zone+own.zone, false
		}
	}
	rec.At, rec.Zone, rec.Zoned, rec.Coarse, rec.NoYear = own.at, own.zone, own.zoned, own.coarse, own.noYear
}
