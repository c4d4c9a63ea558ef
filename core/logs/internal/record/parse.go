package record

import (
	"bytes"
	"strconv"
)

// parse parses the record in a line into r.Record.
func (r *Reader) parse(l *line) {
	rec := &r.Record
	*rec = Record{Line: l.number, text: l.text}
	var outer timestamp
	var writer []byte
	if l.start > 0 {
		outer, writer = parsePrefix(l.text[:l.start])
	}
	at := timestamp{}
	before, body, f := l.text[:l.start], l.text[l.start:], l.format
	for depth := 0; f == formatWrapped && depth < 3; depth++ {
		var time timestamp
		var host []byte
		whole := body
		if body, time, host = unwrap(body); body == nil { // The JSON object does not wrap a log line.
			body, f = whole, formatNone
			break
		}
		if outer == (timestamp{}) {
			outer = time
		}
		if len(host) > 0 {
			writer = host
		}
		var start int
		if f, start = locate(body); start > 0 {
			if t, w := parsePrefix(body[:start]); len(w) > 0 {
				writer = w
			} else if outer == (timestamp{}) {
				outer = t
			}
		}
		before, body = body[:start], body[start:]
	}
	switch f {
	case formatJSON:
		at = rec.parseJSON(body)
	case formatCapnslog:
		at, _ = parseDateTime(body)
		rec.etcdFormat = true
		rec.Level = body[capnslogHeaderBytes-1]
		rec.Message = body[capnslogHeaderBytes+len(" | "):]
		if name, message, is := bytes.Cut(rec.Message, []byte(": ")); is && bytes.IndexByte(name, ' ') < 0 && string(name) != "raft.node" {
			rec.Message = message
		}
	case formatRaft:
		var n int
		var level []byte
		at, level, n = parseRaftHeader(body)
		rec.Message, rec.etcdFormat = body[n:], true
		if len(level) > 0 {
			rec.Level = level[0]
		}
	default:
		if rec.Level, _ = findLevel(before); rec.Level != 0 {
			rec.Message = body
		} else {
			rec.parseUnformatted(body)
		}
		rec.etcdFormat = bytes.Contains(before, []byte("etcd"))
	}
	rec.Message = bytes.TrimRight(rec.Message, " \t")
	rec.More = l.more
	rec.setTime(at, outer)
	rec.Writer = r.intern(writer)
}

// parseJSON parses a record of formatJSON and returns its time.
func (rec *Record) parseJSON(b []byte) (at timestamp) {
	rec.JSON, rec.object = true, b
	for {
		name, value, rest, ok := cutField(b)
		if !ok { // The record has no "msg" field, so use the whole object.
			rec.Message = rec.object
			return at
		}
		switch string(name) {
		case `"level"`:
			rec.Level = parseLevel(unquote(value))
		case `"ts"`:
			at = parseJSONTime(value)
		case `"msg"`:
			rec.Message, rec.Fields = unquote(value), rest
			if rec.Level == 0 {
				rec.Level = parseLevel(rec.field(`"level"`))
			}
			return at
		}
		b = rest
	}
}

// parseJSONTime parses a record's "ts" field: a date and time as a string or, in etcd 3.3's logs, Unix
// seconds.
func parseJSONTime(value []byte) timestamp {
	if len(value) > 2 && value[0] == '"' {
		at, _ := parseDateTime(value[1:])
		return at
	}
	seconds, err := strconv.ParseFloat(string(value), 64)
	if err != nil || seconds < 0 || seconds > 1e11 {
		return timestamp{}
	}
	return timestamp{at: Time(seconds * float64(Second)), zoned: true}
}

// unwrap returns the message, time and host in a JSON object of Docker, the journal or a log shipper. The
// message is nil if there is none.
func unwrap(b []byte) (message []byte, at timestamp, host []byte) {
	for name, value := range Fields(b).All {
		switch string(name) {
		case "log", "MESSAGE", "message":
			message = value[:len(bytes.TrimRight(value, "\r\n"))]
		case "time", "timestamp":
			at, _ = parseTimestamp(value)
		case "__REALTIME_TIMESTAMP":
			if micros, err := strconv.ParseInt(string(value), 10, 64); err == nil && micros > 0 && micros < 1e17 {
				at = timestamp{at: Time(micros), zoned: true}
			}
		case "_HOSTNAME":
			host = value
		}
	}
	return message, at, host
}

// setTime sets the record's time from its own timestamp or, without one, from the prefix's (outer). If only
// the prefix has a time zone, the record's zone is derived from the difference between the two.
func (rec *Record) setTime(own, outer timestamp) {
	if own == (timestamp{}) {
		own = outer
	}
	if !own.zoned && outer.zoned {
		const quarter = 15 * Minute // all time zone offsets are multiples of this
		ahead := own.at - (outer.at - outer.zone)
		own.zone, own.zoned = (ahead+quarter/2+100*Day)/quarter*quarter-100*Day, true
		if own.coarse && !outer.coarse {
			own.at, own.coarse = outer.at-outer.zone+own.zone, false
		}
	}
	rec.At, rec.Zone, rec.Zoned, rec.Coarse, rec.NoYear = own.at, own.zone, own.zoned, own.coarse, own.noYear
}
